#!/bin/bash
# kube-apiserver 1.34.3 refuses the media range `application/*` in `Accept` with 406, although all the types that its
# error offers are in that range, and although it serves `*/*`. It also refuses `Application/JSON`, while media types are
# the same in any case (RFC 9110, sections 8.3.1 and 12.5.1).
# Seen for a list of namespaces: 200 for `*/*` and for `application/json`, and 406 for the other two.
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
status() { api api/v1/namespaces --header "Accept: $1" --output /dev/null --write-out '%{http_code}'; }
seen="$(status '*/*') $(status application/json) $(status 'application/*') $(status Application/JSON)"
echo "$seen"
api api/v1/namespaces --header 'Accept: application/*' | jq --raw-output .message
[ "$seen" = '200 200 406 406' ]
