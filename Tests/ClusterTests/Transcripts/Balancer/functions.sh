# shellcheck shell=bash
# These functions need `use network local-cluster`, and the pool's only address in $vip.

# start_with_pool [FLAG...]: starts three nodes of that address's family. Only the two workers may hold it.
start_with_pool() {
    local pods=10.244.0.0/16
    [[ $vip != *:* ]] || pods=fd00:10:244::/56
    start_nodes 3 --pod-cidr $pods --load-balancer-pool $vip "$@" &&
        quietly kubectl label node node-1 node.kubernetes.io/exclude-from-external-load-balancers=
}

# serve_from_first: puts a pod on node-1 behind a load balancer, and waits until both workers take part in the election.
serve_from_first() {
    plain_pod web node-1 && await pod/web ready && balance web 80 &&
        until_true node exec node-2 -- grep 88b5 /proc/net/packet &&
        until_true node exec node-3 -- grep 88b5 /proc/net/packet
}

# holders: prints the nodes that have the address.
holders() {
    local name
    for name in node-{1,2,3}; do
        if node exec $name -- ip -o address | grep -q " $vip/"; then echo $name; fi
    done
}

# station: prints the hardware address in the client's neighbour entry, which changes by an announcement alone.
station() { ip neighbour show $vip | grep -oP 'lladdr \K\S+'; }

# is_settled: true if exactly one worker has the address, and the client is served by it. It sets $holder.
is_settled() {
    holder=$(holders)
    [[ $holder = node-[23] && $(get "$(bracketed $vip)") = web ]] &&
        node exec $holder -- ip link show eth0 | grep -q "$(station)"
}

# has_left STATION: true if the client is served by another station.
has_left() { [[ $(station) != "$1" && $(get -m 0.3 "$(bracketed $vip)") = web ]]; }

# fault_off NODE: one more fault beside those of local-cluster.sh.
fault_off() { node stop $1; }

# fail_over FAULT [MILLISECONDS]: hits the holder with a fault. It fails unless the address moves within that time.
fail_over() {
    until_true is_settled || return
    local before=$(station) start=$(milliseconds)
    quietly fault_$1 $holder && until_true has_left $before || return
    local time=$(($(milliseconds) - start))
    echo "moved after $time ms"
    [ -z "$2" ] || [ $time -lt $2 ]
}

# host_of NODE: prints a node's address as a URL has it.
host_of() { bracketed $(field node/$1 '.status.addresses[0].address'); }

# spread HOST: counts the pods that answer 60 requests, unless one fails or takes as long as a lost SYN would.
spread() {
    local urls=()
    for _ in {1..60}; do urls+=("http://$1/"); done
    get --fail-early -m 0.9 -H 'Connection: close' "${urls[@]}" > answers && echo "$(sort -u answers | wc -l) pods"
}
