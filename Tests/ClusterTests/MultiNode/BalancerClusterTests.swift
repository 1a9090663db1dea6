import TestSupport
import Testing

/// Martlet's own load balancers, asked by a client outside the nodes' network namespaces.
struct BalancerClusterTests {
    private static let functions = ShellScript.text("BalancerCluster/functions")

    @Test(.isolatedMachine) func oneNodeServesAtItsOwnAddressAndAtAPools() throws {
        let output = try IsolatedMachine.run(
            Self.functions + ShellScript.text("BalancerCluster/one-node-serves-at-its-own-address-and-at-a-pools")
        )
        KubectlScript.compare(
            output,
            [
                "own address": "answers at 192.0.2.1",
                "conflicts": """
                port 80/TCP is in use by service default/web
                port 6443/TCP is in use on node one
                told
                the next has its turn
                no annotation
                """,
                "class": "loadBalancerClass example.com/other",
                "reserved": "192.0.2.255, the broadcast",
                "pool": "answers at 192.0.2.100\n192.0.2.100\n"
                    + "status.loadBalancer: the pool has no free IPv4 address; enlarge loadBalancers.pool",
                "source ranges": "kept out\nanswers at 192.0.2.100",
                "reset": "0",
            ]
        )
    }

    @Test(.isolatedMachine, .long, arguments: [("routes", "172.30.0.200"), ("vxlan", "fd00:172:30::c8")])
    func theIngressObeysPoliciesAndOutlivesANode(backend: String, address: String) throws {
        let output = try IsolatedMachine.run(
            "backend=\(backend) vip=\(address)\n" + Self.functions + ShellScript.localCluster
                + ShellScript.text("BalancerCluster/the-ingress-obeys-policies-and-outlives-a-node")
        )
        print("milliseconds with \(backend):\n\(output["times"] ?? "")")
        KubectlScript.compare(
            output,
            [
                "address": address, "denied": "denied\ndenied\ndenied", "allowed": "3\n3\n3\n3", "others": "1\n0",
                "dead worker": "2\n2\nTrue\ntold", "back": "3", "dead control plane": "2\n2",
            ]
        )
    }

    /// The pod and the control plane are on node-1, which is excluded; the two workers take turns. A failover is over
    /// when the client's neighbour entry has changed, which it does by the announcement alone, and the pod answers.
    private static let cluster = ShellScript.localCluster + ShellScript.text("BalancerCluster/cluster")

    private static func run(at address: String, _ script: String) throws -> [String: String] {
        try IsolatedMachine.run("vip=\(address)\n" + Self.functions + Self.cluster + script)
    }

    @Test(.isolatedMachine, .long) func anAddressMovesWhileTheAPIServerIsAway() throws {
        let output = try Self.run(
            at: "fd00:172:30::c8",
            ShellScript.text("BalancerCluster/an-address-moves-while-the-api-server-is-away")
        )
        KubectlScript.compare(
            output,
            ["away": "moved\none holder", "local": "answers at [fd00:172:30::c8]\nhealthy on node-1"]
        )
    }

    @Test(
        .isolatedMachine,
        .long,
        arguments: ["172.30.0.200", "fd00:172:30::c8"]
    )
    func failoverTakesUnderTwoSeconds(address: String) throws {
        let output = try Self.run(
            at: address,
            #"""
            echo "== moves"
            for fault in kill pause cut off; do fail_over $fault; node start $holder >/dev/null; done
            echo "== slow"; awk '$2 >= 2000' $D/times
            echo "== times"; cat $D/times
            """#
        )
        print("failover of \(address) in ms:\n\(output["times"] ?? "")")
        KubectlScript.compare(output, ["moves": "moved\nmoved\nmoved\nmoved", "slow": ""])
    }
}
