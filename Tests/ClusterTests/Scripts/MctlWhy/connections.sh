# shellcheck shell=bash
k create namespace clients >/dev/null; until_true k run client -n clients --image $IMAGE
k wait -n clients pod/client --for condition=Ready --timeout 2m >/dev/null
connects() { k exec -n clients client -- /bin/busybox timeout 3 wget -qO- "http://$1"; }
fails() { ! connects $1; }
# Prints the verdict on a connection, and tries it.
check() {
    local verdict=$(mctl why connect -n clients client $1 -o json | jq -r '.causes[0].reason // "passes"')
    until_true $([ $verdict = passes ] && echo connects || echo fails) $1 && echo $verdict || echo "$verdict is wrong"
}
deny() {
    k create -n $1 -f - >/dev/null <<< "---
{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {}, policyTypes: [$2]}}"
}
allow() { mend connect -n clients client hello.default:80; check hello.default:80; }
echo "== names"
address=$(k get pods -l app=hello -o jsonpath='{.items[0].status.podIP}')
for target in hello.default:80 hello:80 helo.default.svc.cluster.local:80 hello.default:81 $address:81; do check $target; done
echo "== policies"
deny default Ingress; check hello.default:80; allow
deny clients Egress; check hello.default:80; allow; allow
echo "== ingress under a policy"
k create -f - >/dev/null <<< '---
{apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: own}, spec: {controller: martlet.io/ingress}}'
k create ingress isolated --class own --rule 'isolated.test/*=hello:80' >/dev/null
denials() { mctl why ingress/isolated -o json | grep -c PolicyDenies; }
denials; mend ingress/isolated; denials
k delete ingress/isolated ingressclass/own >/dev/null
