# shellcheck shell=bash
ip address flush dev up0 scope global; ip address add 2001:db8:1::1/64 dev up0 nodad
ip route add default via 2001:db8:1::2
timeout 100 $M up $F --detach --sample --admin-network-policy true >/dev/null
k delete deploy/hello --now >/dev/null
admin() {
    kubectl apply -f - 2>&1 <<< "---
        {apiVersion: policy.networking.k8s.io/v1alpha1, kind: $1NetworkPolicy, metadata: {name: $2},
        spec: {subject: {namespaces: {}}, $3}}"
}
all='[{namespaces: {}}]'
until_true admin BaselineAdmin default "ingress: [{action: Deny, from: $all}]"
until_true admin Admin nodes 'priority: 1, egress: [{action: Deny, to: [{nodes: {}}]}]'
start web; start friend; k expose pod web --port=8080 >/dev/null
k wait --for=condition=Ready pod/web pod/friend --timeout=120s >/dev/null
target=[$(address web)]:8080
echo "== baseline"; blocked friend $target
echo "== policy"; allow_web; eventually reach friend $web
echo "== nodes"; blocked friend '[2001:db8:1::1]:10250'
echo "== admin"
admin Admin first "priority: 0, ingress: [{action: Deny, from: $all}]"; blocked friend $target
echo "== invalid"
admin BaselineAdmin other '' | grep -o 'its name is default'
admin Admin wide 'priority: 2, egress: [{action: Deny, to: [{networks: [x]}]}]' | grep -o 'type cidr'
admin Admin first 'priority: 0, ingress: [{action: Allow, from: [{namespaces: {matchLabels: {/: a}}}]}]'
event() {
    k get events --field-selector reason=InvalidPolicy -o jsonpath='{.items[0].message}' | grep spec
}
eventually event
echo "== deleted"
k delete anp,banp,networkpolicies --all >/dev/null
until_true eval '! nft list tables | grep policy' && eventually reach friend $target
echo "== one tier unserved"
k patch crd baselineadminnetworkpolicies.policy.networking.k8s.io --type json \
    -p '[{"op": "replace", "path": "/spec/versions/0/served", "value": false}]' >/dev/null
{ $M stop $F; timeout 100 $M up $F --detach; } >/dev/null
until_true admin Admin first "priority: 0, ingress: [{action: Deny, from: $all}]"
until_true eval 'nft list tables | grep policy' && blocked friend $target
