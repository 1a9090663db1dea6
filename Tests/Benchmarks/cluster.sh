#!/bin/bash
# `make bench NAME=cluster`: what a cluster of several nodes costs and how fast it heals. NODES workers join at once in
# the last row.
# shellcheck source=common.sh
. "$(dirname "$0")/common.sh"
many=${NODES:-100}

timed "up --nodes 3, to three Ready nodes" up --nodes 3 --network-backend routes
timed "a fourth node joins, to Ready" up --nodes 4
report "a worker" "anonymous memory (MiB)" $(memory_of $(process_of node-4))

# The host's iperf3 and ping, in the network namespaces of two pods or of their nodes.
up --detach --sample
must mctl scale deployment hello --replicas 8
must mctl rollout status deployment hello
# shellcheck disable=SC2012 # Martlet names these files.
in_pod() { local name=$1; shift; node exec $name -- nsenter --net=$(ls -d $D/state/nodes/$name/netns/* | head -n 1) "$@"; }
in_node() { local name=$1; shift; node exec $name -- "$@"; }
for place in node pod; do
    target=$(in_$place node-3 ip -br -4 address show eth0 | awk -F '[ /]+' '{ print $3 }')
    in_$place node-3 iperf3 --server --one-off --daemon
    until_true eval "in_$place node-3 ss -ltn | grep -q 5201"
    rate=$(in_$place node-2 iperf3 --client $target --time 3 --json | jq '.end.sum_received.bits_per_second / 1e8 | floor / 10')
    time=$(in_$place node-2 ping -q -f -c 20000 $target | awk -F / '/^rtt/ { print $5 * 1000 }')
    report "$place to $place across nodes, by routes" "rate (Gbit/s)" "$rate"
    report "$place to $place across nodes, by routes" "round trip (µs)" "$time"
done

# The kubelet's time for the pull, unpacking included, beside iperf3's for as many bytes. A veth pair has no rate.
in_node node-1 tc qdisc add dev eth0 root tbf rate 1gbit burst 1mb latency 20ms
import_image node-1 large:1 200
in_node node-2 iperf3 --server --one-off --daemon
until_true eval "in_node node-2 ss -ltn | grep -q 5201"
link=$(in_node node-1 iperf3 --client $(address_of node-2) --time 3 --json | jq .end.sum_received.bits_per_second)
mctl apply -f - >/dev/null <<< '---
{apiVersion: v1, kind: Pod, metadata: {name: large}, spec: {nodeName: node-2, containers: [{name: c, image: "large:1"}]}}'
pulled() { mctl get events | grep -oP 'pulled image "large:1" in \K[0-9.]+(?=s )'; }
# Polling would take processor time from the transfer.
sleep 10; until_true pulled
share=$(jq -n "200e6 * 8 / $link / $(pulled) * 100 | floor")
report "an image of 200 MB to a second node, at 1 Gbit/s" "time (s)" "$(pulled)"
report "an image of 200 MB to a second node, at 1 Gbit/s" "share of the link's rate (%)" "$share"
reset

up --nodes 3 --control-planes 3
SERVER=https://172.30.0.2:6443 REQUEST_TIMEOUT=0.5
for fault in kill pause cut; do
    for _ in 1 2 3; do
        until_true leader; victim=$(leader); begin_load
        fault_$fault $victim; writes_go_on; writes_go_on; until_true node start $victim
        end_load > $D/verdict
        gap=$(awk 'NR > 1 && $2 - last > gap { gap = $2 - last } { last = $2 } END { print gap }' $D/load.acknowledged)
        report "the store's leader hit by: $fault" "longest pause in writes (ms)" "$gap"
        ! grep '[1-9]' $D/verdict || fail "writes were lost, stale or not watched once"
    done
done
reset

up --nodes 1
timed "$many workers join at once, to all Ready" up --nodes $((many + 1))
