#!/bin/bash
# kube-apiserver 1.32.3 on Debian 12's etcd 3.4.23 starts, is ready and serves lists; but a plain
# watch without a resourceVersion gets 200 and then one ERROR event about a "watch stream" that the client never
# asked for. The same watch works with the gate WatchList off.
#
# Output seen:
#     Kubernetes v1.32.3, etcd Version: 3.4.23
#     WatchList=true: ready ok; no version: ERROR; from 0: ADDED; from a list's version: no event
#     WatchList=false: ready ok; no version: ADDED; from 0: ADDED; from a list's version: no event
set -euo pipefail
# In a network of its own, which ends with all that was started in it.
[ $$ = 1 ] || {
    directory=$(mktemp -d)
    trap 'rm -rf "$directory"' EXIT
    micromamba create --quiet --yes --prefix "$directory/kubernetes" --channel conda-forge kubernetes-server=1.32.3 >/dev/null
    (cd "$directory" && apt-get download -qq 'etcd-server=3.4.23-*' 2>/dev/null && dpkg --extract etcd-server_*.deb etcd)
    unshare --map-root-user --net --pid --fork --kill-child bash "$0" "$directory"
    exit
}
cd "$1"
export PATH=$1/kubernetes/bin:$1/etcd/usr/bin:$PATH:/usr/sbin
ip link set lo up
openssl genrsa -out key 2048 2>/dev/null
echo token,admin,1,system:masters > tokens
etcd --data-dir data >/dev/null 2>&1 &
get() { curl --silent --insecure --fail --header 'Authorization: Bearer token' "https://127.0.0.1:6443/$1"; }
first() { get "api/v1/namespaces?watch=1&timeoutSeconds=1&$1" | jq --raw-output --slurp '.[0].type // "no event"'; }
try() {
    kube-apiserver --etcd-servers http://127.0.0.1:2379 --cert-dir certs --advertise-address 192.0.2.1 --token-auth-file tokens \
        --service-account-issuer https://example --service-account-key-file key --service-account-signing-key-file key \
        --feature-gates "WatchList=$1" >/dev/null 2>&1 &
    for _ in $(seq 600); do get readyz >/dev/null && break; sleep 0.5; done
    local version
    version=$(get api/v1/namespaces | jq --raw-output .metadata.resourceVersion) || true
    echo "WatchList=$1: ready $(get readyz); no version: $(first ''); from 0: $(first resourceVersion=0);" \
        "from a list's version: $(first "resourceVersion=$version")"
    kill -9 $! && { wait $! || true; } 2>/dev/null
}
seen=$(echo "$(kube-apiserver --version), $(etcd --version | sed -n 1p)"; try true; try false)
echo "$seen"
[ "$seen" = "Kubernetes v1.32.3, etcd Version: 3.4.23
WatchList=true: ready ok; no version: ERROR; from 0: ADDED; from a list's version: no event
WatchList=false: ready ok; no version: ADDED; from 0: ADDED; from a list's version: no event" ]
