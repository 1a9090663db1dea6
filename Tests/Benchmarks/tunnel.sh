#!/bin/bash
# `make bench NAME=tunnel`: exec and logs of a worker behind NAT, beside those of one that the API server reaches directly.
# Usage: tunnel.sh MARTLET
# shellcheck disable=SC2016,SC2154 # A pod expands the quoted words, and hosts.sh sets `host`.
set -uo pipefail
export PATH=$PATH:/usr/sbin:/sbin
[ $$ = 1 ] || exec unshare --mount --net --uts --pid --fork --mount-proc --kill-child "$BASH" "$0" "$@"
M=$(realpath "$1") D=$(mktemp -d) tests=$(realpath "$(dirname "$0")/../ClusterTests")
export KUBECONFIG=$D/kubeconfig
# shellcheck source=/dev/null
. "$tests/Functions/hosts.sh" && . "$tests/Functions/images.sh" && . "$tests/Transcripts/Moving/functions.sh"
until_true() { for _ in $(seq 1200); do "$@" > /dev/null 2>&1 && return; sleep 0.05; done; return 1; }
must() { "$@" > $D/output 2>&1 || { tail $D/output >&2; exit 1; }; }
mctl() { on cloud $M mctl "$@"; }
microseconds() { echo ${EPOCHREALTIME/./}; }
trap 'for name in home direct cloud; do martlet_on $name reset --force > /dev/null; done; rm -rf $D $D.harness' EXIT
trap exit INT TERM
mkdir $D.harness && cd $D && mount -t tmpfs none /run && mount -t tmpfs none /var/log || exit

make_sites && make_host direct && ip link add up0 netns ${host[direct]} type veth peer name direct netns ${host[internet]}
must on internet ip link set direct master world up
must on direct sh -ec 'ip address add 203.0.113.4/24 dev up0; ip link set up0 up; ip route add default via 203.0.113.9'
must martlet_on cloud init --kubeconfig $KUBECONFIG --node-external-ip 203.0.113.1
read -r _ join < <(tail -n 1 $D/output)
busybox_image busybox:1 > image.tar
for name in direct home; do
    must martlet_on $name $join
    must on $name $M image import image.tar --data-dir $D/$name
    must mctl run $name --image busybox:1 --overrides '{"spec": {"nodeName": "'$name'"}}' --command -- \
        sh -c 'busybox yes $(busybox seq -s - 300) | busybox head -n 8000; exec sleep 10000'
    must mctl wait pod/$name --for condition=Ready
done

# Each of these prints the number of bytes that have arrived.
download() { mctl exec $1 -- busybox dd if=/dev/zero bs=1M count=500 2> /dev/null | wc -c; }
upload() { head -c 500M /dev/zero | mctl exec -i $1 -- busybox dd bs=1M of=/dev/null 2> /dev/null && echo $((500 << 20)); }
logs() { for _ in $(seq 20); do mctl logs $1; done | wc -c; }
# Prints the best of five runs in MB/s.
rate() {
    local begin bytes
    for _ in 1 2 3 4 5; do
        begin=$(microseconds) bytes=$("$@")
        echo $((bytes / ($(microseconds) - begin)))
    done | sort -n | tail -n 1
}
for way in download upload logs; do
    directly=$(rate $way direct) tunnelled=$(rate $way home)
    printf '%-10s %5d MB/s directly, %5d MB/s through the tunnel: %d %%\n' $way $directly $tunnelled \
        $((100 * tunnelled / directly))
done

for number in 21 22 23; do
    renumber home $number
    begin=$(microseconds)
    until_true on cloud timeout 0.5 $M mctl exec home -- busybox true
    echo "exec works again $((($(microseconds) - begin) / 1000)) ms after the router has got another address"
done
