import Testing

/// `martlet cloud-controller-manager` and `martlet cloud-provider` on the gateway of a cluster of two nodes.
struct CloudTests {
    private static let start = #"""
        prints() { local text=$1; shift; "$@" | grep -qE -- "$text"; }
        lacks() { ! prints "$@"; }
        get() { k get $1 -o jsonpath="$2"; echo; }
        told() { k get events -A --field-selector reason=$1 -o jsonpath='{range .items[*]}{.message}{"\n"}{end}'; }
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

        """#

    private static let serving = #"""
        up --sample
        echo "== routes"
        until_true prints '^False False' get nodes '{..conditions[?(@.type=="NetworkUnavailable")].status}'
        ip route show proto 77 | cut -d ' ' -f 1-3
        until_true prints hello ask $(get pods '{.items[0].status.podIP}'):8080 && echo reached
        echo "== balanced"
        k expose deployment hello --name web --type LoadBalancer --port 80 --target-port 8080 >/dev/null
        until_true prints 192 get service/web '{.status}'
        get service/web '{.status.loadBalancer.ingress} {.metadata.finalizers}'
        until_true prints hello ask && echo answers
        # A client that has closed its sending half.
        half_closed() { printf 'GET / HTTP/1.0\r\n\r\n' | timeout 5 busybox nc 192.0.2.100 80; }
        until_true prints hello half_closed && echo answers
        echo "== killed"
        { kill -9 $provider; wait $provider; } 2>/dev/null; ask || echo down
        rm $D/inventory; provide; until_true prints hello ask && echo answers

        """#

    private static let failing = #"""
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

        """#

    @Test(.isolatedMachine) func nodesRoutesAndLoadBalancers() throws {
        let taint = "node.cloudprovider.kubernetes.io/uninitialized"
        KubectlScript.compare(
            try IsolatedMachine.run(Self.start + Self.serving + Self.failing),
            [
                "registered": "\(taint)\n\(taint)",
                "initialized": """
                bare://node-1 a 172.30.0.11 node-1
                bare://node-2 b 172.30.0.12 198.51.100.12 node-2
                lease.coordination.k8s.io/cloud-controller-manager
                """,
                "routes": "10.244.0.0/24 via 172.30.0.11\n10.244.1.0/24 via 172.30.0.12\nreached",
                "balanced": """
                [{"ip":"192.0.2.100","ipMode":"Proxy"}] ["service.kubernetes.io/load-balancer-cleanup"]
                answers
                answers
                """,
                "killed": "down\nanswers",
                "without inventory": "asked\nasked\nnode/spare",
                "shut down": "tainted\nunrouted",
                "gone": "Deleting node spare because it does not exist in the cloud provider",
                "hanging": "told\n[\"service.kubernetes.io/load-balancer-cleanup\"]",
                "deleted": "released\nservice/web\n192.0.2.1",
            ]
        )
    }
}
