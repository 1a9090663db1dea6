# shellcheck shell=bash
prints() { local text=$1; shift; "$@" | grep -qE -- "$text"; }
lacks() { ! prints "$@"; }
get() { k get $1 -o jsonpath="$2"; echo; }
told() { k get events -A --field-selector reason=$1 -o jsonpath='{range .items[*]}{.message}{"\n"}{end}'; }
# shellcheck disable=SC2120 # The fragments that follow pass arguments.
up() { $M up $F --nodes 2 --cloud-provider external "$@" > $D/up 2>&1 || cat $D/up; }
inventory() {
    cat > $D/inventory.new <<YAML
machines:
- {name: node-1, internalIP: 172.30.0.11, zone: a, region: r, instanceType: small}
- {name: node-2, internalIP: 172.30.0.12, externalIP: 198.51.100.12, zone: b}
- {name: spare, internalIP: 198.51.100.13, state: $1}
loadBalancers: {interface: up0, addresses: [192.0.2.100/31]}
YAML
    mv $D/inventory.new $D/inventory
}
provide() {
    $M cloud-provider --config $D/inventory --address $D/cloud.sock --state-file $D/cloud.json --routes \
        >> $D/provider.log 2>&1 &
    provider=$!
}
ask() { curl -s -m 5 http://${1:-192.0.2.100}/; }
up
echo "== registered"
for name in node-1 node-2; do get node/$name '{.spec.taints[?(@.value=="true")].key}'; done
$M cloud-controller-manager --kubeconfig $KUBECONFIG --cloud-provider-endpoint unix://$D/cloud.sock \
    --use-service-account-credentials true --cloud-provider-timeout 2s --node-monitor-period 200ms \
    --route-reconciliation-period 500ms > $D/manager.log 2>&1 &
inventory running; provide
echo "== initialized"
until_true lacks uninitialized get nodes '{..taints}'
for name in node-1 node-2; do
    get node/$name '{.spec.providerID} {..labels.topology\.kubernetes\.io/zone} {.status.addresses[*].address}'
done
k get lease -n kube-system cloud-controller-manager -o name
