# shellcheck shell=bash
$M init $F --upload-certs > $D/init 2>&1 || cat $D/init
$M up $F --detach --sample >/dev/null
kubectl apply -f - >/dev/null <<< '---
{apiVersion: v1, kind: Namespace, metadata: {name: team}}
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: lead, namespace: team}}
---
{apiVersion: v1, kind: Secret, metadata: {name: private, namespace: team}}'
kubectl -n team create rolebinding lead --clusterrole admin --serviceaccount team:lead >/dev/null
account=$(eventually kubectl -n team create token default); admin=$(kubectl -n team create token lead)
until_true kubectl -n team auth can-i get secrets --as system:serviceaccount:team:lead
token=$($M token create --kubeconfig $KUBECONFIG)
NODE=$(kubectl get nodes -o jsonpath='{.items[0].metadata.name}')
try() {
    case $(curl -sk -m 20 -o /dev/null -w '%{http_code}' -X "$@") in 000|401|403) echo no;; *) echo yes;; esac
}
reach() {
    try "$@"
    for bearer in $account $admin $token; do try "$@" -H "Authorization: Bearer $bearer"; done
    try "$@" --cert $D/data/pki/kubelet.crt --key $D/data/pki/kubelet.key
}
nobody() { setpriv --reuid 65534 --regid 65534 --clear-groups "$@"; }
echo "== bindings"
kubectl get clusterrolebindings,rolebindings -A -l kubernetes.io/bootstrapping!=rbac-defaults \
    -o jsonpath='{range .items[*]}{.metadata.name}{" "}{.subjects[*].name}{"\n"}{end}' |
    grep -E ' system:(node|bootstrap|(un)?authenticated|anonymous|serviceaccounts)' | cut -d ' ' -f 1
echo "== ports"
ss -Hltn | awk '{ print $4 }' | sed -E 's/^127.0.0.1:[3-6][0-9]{4}$/random/; s/.*://' | sort -u
echo "== sockets"
ss -Hlx | awk '{ print $5 }' | while read -r socket; do
    case $socket in @*) echo "$socket has no permissions";; /*) nobody test -w $socket && echo $socket;; esac
done
echo "== files"
nobody find $D/data $D/state $KUBECONFIG ! -type l "(" -writable -o -type f -readable ")" 2>/dev/null
