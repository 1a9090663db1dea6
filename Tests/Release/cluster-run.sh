#!/bin/bash
# `make check NAME=cluster-run`: runs `martlet cluster run` many times, eight at a time, and kills every tenth at a random
# moment. Afterwards the machine's processes, mounts, links, rules, cgroups and files must be as before.
# Usage: cluster-run.sh MARTLET [RUNS], as root.
# shellcheck disable=SC2317 # xargs and `until_true` call the functions.
set -uo pipefail
# shellcheck source=functions.sh
. "$(dirname "$0")/functions.sh"
become_machine "$@"
M=$(realpath "$1") runs=${2:-200} IMAGE=test.local/idle:1
make_named_clusters_directory
export M D IMAGE HOME=$D/home TMPDIR=$D/tmp
mkdir $HOME $TMPDIR

traces() {
    pgrep --list-name . | grep -vE ' (bash|grep|sort|diff)$' | sort
    cut -d ' ' -f 5 /proc/self/mountinfo
    ip -br link
    nft list ruleset
    find /sys/fs/cgroup -maxdepth 2 -name 'martlet-cluster-run-*'
    find $MARTLET_CLUSTERS_DIR $HOME $TMPDIR | sort
}
is_as_before() { traces | diff $D/before - > $D/left; }

# one_run NUMBER: of those that are killed, half lose Martlet alone, and half its whole process group.
one_run() {
    setsid $M cluster run --bundle-dir $D/bundles -- sh -c \
        "$M mctl run one --image $IMAGE && $M mctl wait pod/one --for condition=Ready --timeout 2m" &> $D/output-$1 &
    local run=$!
    if (($1 % 10)); then
        wait $run || { echo "run $1 has failed:"; cat $D/output-$1; return 1; }
    else
        sleep $((RANDOM % 6)).$((RANDOM % 10))
        if (($1 % 20)); then kill -KILL $run; else kill -KILL -- -$run; fi
        wait $run
        return 0
    fi 2> /dev/null
}
export -f one_run

busybox_image $IMAGE '{StopSignal: "SIGKILL"}' | $M cluster run -- $M image import - &> /dev/null || exit
# The process that would have removed that cluster ends a moment after it.
until_true eval '! pgrep martlet' || exit
traces > $D/before
# shellcheck disable=SC2016 # The inner shell expands it.
seq $runs | xargs -P 8 -n 1 bash -c 'one_run $0' || { echo FAIL; exit 1; }
PATIENCE=60 until_true is_as_before || { cat $D/left; echo "FAIL: that was left behind"; exit 1; }
echo "PASS: $runs runs in $SECONDS s"
