# shellcheck shell=bash
echo "== without inventory"
k create -f - >/dev/null <<< '{"apiVersion": "v1", "kind": "Node", "metadata": {"name": "spare", "labels":
    {"node.kubernetes.io/exclude-from-external-load-balancers": ""}}}'
until_true grep -q 'node spare exists.*read the inventory' $D/manager.log && echo asked
echo 'machines: []' > $D/inventory
until_true grep -q 'spare exists.*is not in the inventory' $D/manager.log && echo asked
k get node spare -o name
echo "== shut down"
inventory shutdown
until_true prints cloudprovider.kubernetes.io/shutdown get node/spare '{.spec.taints}' && echo tainted
until_true prints NoRouteCreated get node/spare '{.status.conditions}' && echo unrouted
echo "== gone"
inventory gone; until_true prints NotFound k get node spare; until_true prints . told DeletingNode
told DeletingNode
echo "== hanging"
kill -STOP $provider; k patch service web -p '{"spec": {"type": "NodePort"}}' >/dev/null
until_true prints 'failed to delete load balancer: .*DeadlineExceeded' told SyncLoadBalancerFailed && echo told
get service/web '{.metadata.finalizers}'
echo "== deleted"
kill -CONT $provider; until_true lacks cleanup get service/web '{.metadata.finalizers}' && echo released
k patch service web -p '{"spec": {"type": "LoadBalancer"}}' >/dev/null
until_true prints 192 get service/web '{.status}' && k delete service web -o name
ip -br address show up0 | grep -o '192[0-9.]*'
