#!/bin/bash
# kube-apiserver 1.34.3 stores a webhook's URL as it is written, but calls another one: it drops a trailing slash, and
# folds repeated ones. A server whose route ends in a slash cannot be reached, and controller-runtime 0.24's envtest,
# which writes two slashes after the port, works only for this reason.
# Seen: the stored path is //hooks/validate/, and the error names the call of /hooks/validate?timeout=10s.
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
api apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations --json '{"metadata": {"name": "a"}, "webhooks": [{
    "name": "a.example.com", "sideEffects": "None", "admissionReviewVersions": ["v1"],
    "clientConfig": {"url": "https://127.0.0.1:1//hooks/validate/"},
    "rules": [{"operations": ["CREATE"], "apiGroups": [""], "apiVersions": ["v1"], "resources": ["secrets"]}]}]}' |
    grep -o '//hooks/validate/'
for _ in $(seq 60); do
    called=$(api 'api/v1/namespaces/default/secrets?dryRun=All' --json '{"metadata": {"name": "a"}}' |
        grep -o 'https://[^\\]*' | uniq) && break
    sleep 1
done
echo "$called"
[ "$called" = 'https://127.0.0.1:1/hooks/validate?timeout=10s' ]
