#!/bin/bash
# `make bench NAME=tunnel`: exec and logs of a worker behind NAT, beside those of one that the API server reaches directly.
# shellcheck disable=SC2016,SC2154 # A pod expands the quoted words, and the trap sets `site`.
# shellcheck source=common.sh
. "$(dirname "$0")/common.sh"
# shellcheck source=/dev/null
. "$here/../ClusterTests/Functions/hosts.sh" && . "$here/../ClusterTests/Transcripts/Moving/functions.sh"
mctl() { on cloud $M mctl "$@"; }
trap 'for site in home direct cloud; do martlet_on $site reset --force > /dev/null; done' EXIT
cd $D || exit

make_sites && make_host direct
must plug_in internet world direct direct up0
must add_address direct up0 203.0.113.4/24 203.0.113.9
must martlet_on cloud init --kubeconfig $KUBECONFIG --node-external-ip 203.0.113.1
read -r _ join < <(tail -n 1 $D/command.log)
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
# measure WAY NODE CONTENDER
measure() {
    local begin=$(milliseconds) bytes=$($1 $2)
    report $1 "rate (MB/s)" $((bytes / 1000 / ($(milliseconds) - begin))) $3
}
for way in download upload logs; do
    for _ in 1 2 3 4 5; do
        measure $way direct directly
        measure $way home $CONTENDER
    done
done

for number in 21 22 23; do
    renumber home $number
    timed "exec after the router has got another address" until_true on cloud timeout 0.5 $M mctl exec home -- busybox true
done
