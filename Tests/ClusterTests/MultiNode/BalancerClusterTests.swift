import Foundation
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
                "pool": "answers at 192.0.2.100\n192.0.2.100\nthe pool has no free IPv4 address",
                "source ranges": "kept out\nanswers at 192.0.2.100",
                "reset": "0",
            ]
        )
    }

    /// The pod and the control plane are on node-1, which is excluded; the two workers take turns. A failover is over
    /// when the client's neighbour entry has changed, which it does by the announcement alone, and the pod answers.
    private static let cluster = #"""
        . \#(URL(filePath: #filePath).deletingLastPathComponent().path)/local-cluster.sh
        if [[ $vip = *:* ]]; then host=[$vip] pods=fd00:10:244::/56; else host=$vip pods=10.244.0.0/16; fi
        $M up $F --nodes 3 --sample --pod-cidr $pods --load-balancer-pool $vip > $D/up 2>&1 || { cat $D/up; exit; }
        k patch deployment hello -p '{"spec": {"replicas": 1, "template": {"spec": {"nodeName": "node-1"}}}}' >/dev/null
        k label node node-1 node.kubernetes.io/exclude-from-external-load-balancers= >/dev/null
        k rollout status deployment hello >/dev/null; balance web 80
        for name in node-{2,3}; do until_true prints 88b5 node exec $name -- cat /proc/net/packet || echo absent; done
        holders() { for name in node-{1,2,3}; do prints " $vip/" node exec $name -- ip -o address && echo $name; done; }
        station() { ip neighbour show $vip | grep -oP 'lladdr \K\S+'; }
        settled() {
            holder=$(holders); [[ $holder = node-[23] ]] && prints ^hello ask $host &&
                prints "$(station)" node exec $holder -- ip link show eth0
        }
        moved() { [ "$(station)" != $before ] && prints ^hello ask $host 0.3; }
        fault_off() { node stop $1; }
        fail_over() {
            until_true settled || echo "not settled: $holder"
            before=$(station); local start=$(milliseconds)
            fault_$1 $holder; until_true moved && echo "moved"
            echo "$1 $(($(milliseconds) - start))" >> $D/times
        }

        """#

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
