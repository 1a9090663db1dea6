# shellcheck shell=bash
# Three hosts made of network namespaces, for `martlet init` and `martlet join`. The machine itself is `first`.
#
#     first (192.0.2.1) ─ near (192.0.2.2, 198.51.100.1) ─ far (198.51.100.2)

# make_hosts: makes and connects the hosts. `${host[NAME]}` is then a process on that host.
make_hosts() {
    local name
    declare -gA host=([first]=$$)
    hostname first || return
    for name in near far; do
        unshare -n -u sh -c "ip link set lo up && hostname $name && exec sleep infinity" > /dev/null 2>&1 &
        host[$name]=$!
        disown
        until_true on $name grep -x $name /proc/sys/kernel/hostname || return
    done
    ip link set up1 netns ${host[near]} &&
        ip link add down0 netns ${host[near]} type veth peer name up0 netns ${host[far]} &&
        on near sh -ec 'ip address add 192.0.2.2/24 dev up1; ip link set up1 up
            ip address add 198.51.100.1/24 dev down0; ip link set down0 up
            ip route add default via 192.0.2.3; echo 1 > /proc/sys/net/ipv4/ip_forward' &&
        on far ip link set up0 up &&
        move_far 198.51.100.2
}

# move_far ADDRESS: replaces the address of the host `far`.
move_far() {
    on far sh -ec "ip address flush up0; ip address add $1/24 dev up0; ip route add default via 198.51.100.1"
}

# on HOST COMMAND: runs a command on a host.
on() { nsenter -t ${host[$1]} -n -u "${@:2}"; }

# martlet_on HOST ARGUMENT...: runs martlet on a host, with the directories $D/HOST and $D/HOST-state.
martlet_on() { on $1 $M "${@:2}" --data-dir $D/$1 --state-dir $D/$1-state; }
