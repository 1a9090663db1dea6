#!/bin/bash
# `make bench NAME=network`: the service proxy, then policies, DNS, ingress and waking, in namespaces of this machine.
# Usage: network.sh MARTLET [PART...]. QUICK=1 for a short look; KUBE_PROXY=path puts kube-proxy's two modes beside ours.
set -uo pipefail
export PATH=$PATH:/usr/sbin:/sbin
M=$(realpath "$1") here=$(dirname "$(realpath "$0")")

services() {
    D=$(mktemp -d); trap 'rm -rf $D' EXIT; trap exit INT TERM
    mkdir -p /run/netns && mount -t tmpfs tmpfs /run/netns
    # This namespace has the API server, and stands for all pods; each proxy gets a node of its own beside it.
    ip link set lo up; ip address add 192.0.2.1/32 dev lo; ip route add local 10.240.0.0/12 dev lo
    openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=bench -addext subjectAltName=IP:192.0.2.1 -days 1 \
        -keyout $D/key -out $D/certificate 2>/dev/null
    echo 'bench,bench,bench,system:masters' > $D/tokens
    cat > $D/kubeconfig <<YAML
apiVersion: v1
kind: Config
current-context: bench
clusters: [{name: bench, cluster: {server: "https://192.0.2.1:6443", certificate-authority: $D/certificate}}]
users: [{name: bench, user: {token: bench}}]
contexts: [{name: bench, context: {cluster: bench, user: bench}}]
YAML
    $M apiserver --data-dir $D/data --advertise-address 192.0.2.1 --service-cluster-ip-range 10.96.0.0/12 \
        --tls-cert-file $D/certificate --tls-private-key-file $D/key --service-account-signing-key-file $D/key \
        --client-ca-file $D/certificate --token-auth-file $D/tokens > $D/apiserver.log 2>&1 &
    python3 $here/services.py serve &
    printf '%-20s %9s %11s %13s %11s %13s %13s %9s\n' proxy Services 'full sync' 'start to last' 'one change' \
        'PUT to packet' 'first packet' memory
    for count in 10 ${SERVICES:-$([ -n "${QUICK:-}" ] && echo 500 || echo 10000)}; do
        python3 $here/services.py load $count || { tail $D/apiserver.log >&2; exit 1; }
        local common="--kubeconfig $D/kubeconfig --hostname-override node --cluster-cidr 10.240.0.0/12"
        measure martlet $M proxy $common --node-cidr 10.240.0.0/24 || { tail $D/proxy.log >&2; exit 1; }
        for mode in ${KUBE_PROXY:+iptables nftables}; do
            measure "kube-proxy $mode" $KUBE_PROXY $common --proxy-mode $mode --conntrack-max-per-core 0 \
                --conntrack-tcp-timeout-established 0 --conntrack-tcp-timeout-close-wait 0 --oom-score-adj 0
        done
    done
}

measure() {
    ip netns add node; ip link add node$((++links)) type veth peer name eth0 netns node
    ip link set node$links up; ip route replace 192.0.2.2 dev node$links
    printf '%s\n' 'link set lo up' 'link set eth0 up' 'address add 192.0.2.2/24 dev eth0' \
        'route add default via 192.0.2.1' | ip -n node -batch -
    ip netns exec node python3 $here/services.py measure $count $D/proxy.log "$@"; local status=$?
    ip link delete node$links; ip netns delete node
    return $status
}

if [ $$ = 1 ]; then links=0; services; exit 0; fi
status=0 parts=${*:2}
for part in ${parts:-services policy dns ingress wake}; do
    echo "== $part"
    if [ $part = services ]; then
        unshare --mount --net --pid --fork --mount-proc --kill-child "$BASH" "$0" $M
    else
        "$BASH" $here/$part.sh $M
    fi || status=1
done
exit $status
