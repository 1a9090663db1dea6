#!/bin/bash
# In a strategic merge patch, kube-apiserver 1.34.3 carries out `$patch: replace` only if the object already has that
# field. Otherwise it drops the directive together with the new value, and answers 200 without a warning. So the same
# patch sets a ConfigMap's data if there were some, and does nothing if there were none.
# Seen: {"new":"1"} for the ConfigMap with data, and null for the empty one.
set -euo pipefail
# In a network of its own, which ends with all that was started in it.
[ $$ = 1 ] || {
    directory=$(mktemp -d)
    trap 'rm -rf "$directory"' EXIT
    micromamba create --quiet --yes --prefix "$directory/kubernetes" --channel conda-forge kubernetes-server=1.34.3 >/dev/null
    (cd "$directory" && apt-get download -qq 'etcd-server=3.4.23-*' 2>/dev/null && dpkg --extract etcd-server_*.deb etcd)
    unshare --map-root-user --net --pid --fork --kill-child bash "$0" "$directory"
    exit
}
cd "$1"
export PATH=$1/kubernetes/bin:$1/etcd/usr/bin:$PATH:/usr/sbin
ip link set lo up
openssl genpkey -quiet -algorithm RSA -out key
echo token,admin,admin,system:masters > tokens
etcd --data-dir data >/dev/null 2>&1 &
kube-apiserver --etcd-servers http://127.0.0.1:2379 --cert-dir certs --advertise-address 192.0.2.1 --token-auth-file tokens \
    --service-account-issuer https://example --service-account-key-file key --service-account-signing-key-file key >/dev/null 2>&1 &
api() { curl --silent --insecure --oauth2-bearer token "https://127.0.0.1:6443/$1" "${@:2}"; }
api readyz --fail --retry 200 --retry-delay 1 --retry-all-errors >/dev/null
maps=api/v1/namespaces/kube-system/configmaps
api $maps --fail --retry 30 --retry-delay 1 --retry-all-errors --json '{"metadata": {"name": "full"}, "data": {"old": "1"}}' >/dev/null
api $maps --fail --json '{"metadata": {"name": "empty"}}' >/dev/null
patch() {
    api "$maps/$1" --fail --request PATCH --header 'Content-Type: application/strategic-merge-patch+json' \
        --data "{\"data\": {\"\$patch\": \"replace\", \"new\": \"1\"}}" | jq --compact-output .data
}
seen="$(patch full) $(patch empty)"
echo "$seen"
[ "$seen" = '{"new":"1"} null' ]
