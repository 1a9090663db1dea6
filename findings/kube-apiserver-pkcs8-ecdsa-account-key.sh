#!/bin/bash
# kube-apiserver 1.34.3 says that --service-account-key-file takes RSA or ECDSA private keys. It refuses an ECDSA key in
# PKCS #8, which is what openssl writes by default, although it signs with that same file and takes RSA keys in PKCS #8.
# Seen: "refused" for that key; "ready" for the same key in SEC 1, and for an RSA key in PKCS #8.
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
kube-apiserver --help | grep -o 'RSA or ECDSA private or public keys'
openssl genpkey -quiet -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out ecdsa
openssl pkey -in ecdsa -traditional -out sec1
openssl genpkey -quiet -algorithm RSA -out rsa
etcd --data-dir data >/dev/null 2>&1 &
try() {
    kube-apiserver --etcd-servers http://127.0.0.1:2379 --cert-dir certs --advertise-address 192.0.2.1 --secure-port "$2" \
        --authorization-mode RBAC --service-account-issuer https://example --service-account-key-file "$1" \
        --service-account-signing-key-file ecdsa > "$1.log" 2>&1 &
    for _ in $(seq 200); do
        sleep 1
        if grep -q 'does not contain any valid RSA or ECDSA public keys' "$1.log"; then echo refused; return; fi
        if curl --silent --insecure --fail "https://127.0.0.1:$2/readyz" >/dev/null; then echo ready; return; fi
    done
}
seen="$(try ecdsa 6443) $(try sec1 6444) $(try rsa 6445)"
echo "$seen"
[ "$seen" = "refused ready ready" ]
