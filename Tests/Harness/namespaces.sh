#!/bin/bash
# Makes the machines, hosts and networks of all tests out of namespaces. Scripts source this file, and other programs run
# `namespaces.sh FUNCTION ARGUMENT...`.
# shellcheck source=../Harness/wait.sh
. "${BASH_SOURCE[0]%/*}/wait.sh"

# A machine has its own mounts, network, processes, host name and IPC. They all go when its first process ends.
MACHINE_NAMESPACES=(--mount --net --pid --uts --ipc)

# boot_machine [UNSHARE_FLAG...] COMMAND: replaces this process by the parent of a new machine's first process.
boot_machine() { exec unshare "${MACHINE_NAMESPACES[@]}" --fork --mount-proc --kill-child "$@"; }

# enter_machine PID [NSENTER_FLAG...] COMMAND: replaces this process by the parent of a command on the machine of PID.
enter_machine() { exec nsenter --target "$1" "${MACHINE_NAMESPACES[@]}" "${@:2}"; }

# become_machine ARGUMENT...: starts the script again, as the first process of a new machine. It returns only there.
become_machine() {
    [ $$ = 1 ] || boot_machine "$BASH" "$0" "$@"
    ip link set lo up
}

# add_uplink: gives this machine the address 192.0.2.1 on the link up0. Nothing answers at its other end, which is up1.
add_uplink() { add_cable self up0 self up1 && add_address self up0 192.0.2.1/24 192.0.2.2; }

# make_root_cgroup MOUNT_POINT CGROUP: makes a cgroup the root of its hierarchy on this machine.
make_root_cgroup() {
    # A hierarchy that is only covered would still be in the mount table, where programs look for it.
    mount --mkdir --bind "$2" /run/hierarchy && umount --lazy "$1" && mount --move /run/hierarchy "$1"
}

# A host has only its own network and host name, and shares the files and processes of its machine. `${host[NAME]}` is
# a process on it, and `self` is the machine. In place of a host's name, the functions also take the ID of a process.
declare -gA host
host["self"]=$$

# make_host NAME: makes a host without links.
make_host() {
    unshare --net --uts sh -c "ip link set lo up && hostname $1 && exec sleep infinity" > /dev/null 2>&1 &
    host[$1]=$!
    disown
    until_true is_made "$1"
}

# is_made NAME: succeeds once a host has its own network and its name, which the machine may have had before.
is_made() { [ ! "/proc/${host[$1]}/ns/net" -ef /proc/self/ns/net ] && on "$1" grep -x "$1" /proc/sys/kernel/hostname; }

# on HOST COMMAND: runs a command on a host.
on() { nsenter --target "${host[$1]:-$1}" --net --uts "${@:2}"; }

# add_cable HOST LINK OTHER_HOST OTHER_LINK [OPTION...]: connects two hosts. The options are those of the other link.
add_cable() {
    ip link add "$2" netns "${host[$1]:-$1}" type veth peer name "$4" netns "${host[$3]:-$3}" "${@:5}" &&
        on "$1" ip link set "$2" up && on "$3" ip link set "$4" up
}

# add_switch HOST SWITCH [OPTION...]: gives a host a bridge.
add_switch() { on "$1" ip link add "${@:2}" up type bridge; }

# plug_in HOST SWITCH PORT OTHER_HOST OTHER_LINK [OPTION...]: connects another host to a new port of a host's bridge.
plug_in() { add_cable "$1" "${@:3}" && on "$1" ip link set "$3" master "$2"; }

# add_address HOST LINK ADDRESS/LENGTH [GATEWAY]: brings a link up with an address, and perhaps with the default route.
add_address() {
    on "$1" ip address add "$3" dev "$2" && on "$1" ip link set "$2" up || return
    [ -z "${4:-}" ] || on "$1" ip route add default via "$4"
}

# make_router HOST: lets a host forward IPv4.
make_router() { on "$1" sh -c 'echo 1 > /proc/sys/net/ipv4/ip_forward'; }

[ "${BASH_SOURCE[0]}" != "$0" ] || "$@"
