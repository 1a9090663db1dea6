import Testing

/// `martlet cloud-controller-manager` and `martlet cloud-provider` on the gateway of a cluster of two nodes.
struct CloudTests {
    private static let start = ShellScript.text("Cloud/start")

    private static let serving = ShellScript.text("Cloud/serving")

    private static let failing = ShellScript.text("Cloud/failing")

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
