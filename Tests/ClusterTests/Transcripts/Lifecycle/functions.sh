# shellcheck shell=bash
# Functions for the transcripts about a cluster's life on its machine.

# overlay DIRECTORY: keeps the changes to one of the host's directories on this machine.
overlay() {
    mkdir -p $D$1/{upper,work} && mount -t overlay -o lowerdir=$1,upperdir=$D$1/upper,workdir=$D$1/work none $1
}

# traces: prints what a cluster changes on its machine, apart from files and cgroups.
traces() {
    mount | sort
    ip -br link | cut -d ' ' -f 1 | sort
    nft list ruleset
    pgrep --runstates D,R,S --list-name martlet
    sysctl net.ipv4.ip_forward net.ipv4.conf.all.route_localnet
}

# join_cgroup NAME PID: moves a process into that cgroup, in each hierarchy that has it.
join_cgroup() {
    local file
    for file in /sys/fs/cgroup/{,*/}$1/cgroup.procs; do
        [ ! -e $file ] || echo $2 > $file || return
    done
}

# fill_disk: fills the store's disk, and tries a large write. The store makes room for itself where it can, so that
# this must be repeated until it cannot.
fill_disk() {
    [ -e large ] || head -c 700000 /dev/zero | tr '\0' x > large
    cat /dev/zero >> $D/data/store/filler
    timeout 10 kubectl create configmap large-$((++fills)) --from-file large || true
} > /dev/null 2>&1

# own_memory: prints the KiB that are the processes' own. It leaves out transparent huge pages, of which a machine may
# give one to each thread, and the threads that each core adds.
own_memory() {
    awk -v cores=$(nproc) '/^Pss_(Anon|Shmem)/ { all += $2 } /^AnonHugePages/ { all -= $2 }
        END { print all - 3 * 256 * cores }' $(printf '/proc/%s/smaps_rollup ' $(node_processes))
}

# context_switches PID...: prints the voluntary context switches of each thread.
context_switches() { grep -sH ^voluntary_ctxt_switches $(printf '/proc/%s/task/*/status ' "$@"); }

# wake_ups: counts the cluster's wake-ups for a second. It does so by thread, for one that ends takes its count with it.
wake_ups() {
    local processes=$(node_processes)
    context_switches $processes > switches
    sleep 1
    context_switches $processes |
        awk 'NR == FNR { old[$1] = $2; next } { sum += $2 - old[$1] } END { print sum }' switches -
}

# await_quiet_seconds COUNT: prints the wake-ups of each second, until so many seconds have had at most seven.
await_quiet_seconds() {
    local deadline=$((SECONDS + PATIENCE)) quiet=0 count
    printf wake-ups:
    while [ $quiet -lt $1 ]; do
        [ $SECONDS -lt $deadline ] && count=$(wake_ups) || return
        printf ' %s' $count
        [ $count -gt 7 ] || ((++quiet))
    done
}

# below LIMIT NUMBER: prints a number of KiB, and fails unless it is less than the limit.
below() { echo "$2 KiB" && [ $2 -lt $1 ]; }
