import Core
import TestSupport
import Testing

@testable import Cluster

/// `martlet init` and `martlet join` on three hosts made of network namespaces.
struct MultiNodeTests {
    /// first (192.0.2.1) ─ near (192.0.2.2, 198.51.100.1) ─ far (198.51.100.2): far is reached by VXLAN.
    /// `on HOST COMMAND` runs a command there, `at HOST ARGUMENTS` martlet with that host's directories.
    private static let hosts = ShellScript.text("MultiNode/hosts")

    private static let joining = ShellScript.text("MultiNode/joining")

    private static let serving = ShellScript.text("MultiNode/serving")

    @Test(.isolatedMachine) func nodesJoinAndReachEachOthersPods() throws {
        let output = try IsolatedMachine.run(Self.hosts + Self.joining + Self.serving)
        let routes = "10.244.1.0/24 192.0.2.2 up0\n10.244.2.0/24 10.244.2.0 mtunne"
        let expected = [
            "refused": """
            this machine is in a cluster already
            the CA of 192.0.2.1:6443 matches no --discovery-token-ca-cert-hash
            the token abcdef is wrong, expired or deleted
            a Ready node has the name first
            kubernetes belongs to the API server, so no node may have it
            0
            """,
            "taken": "The node near exists",
            "joined": "far Ready <none>\nfirst Ready control-plane\nnear Ready <none>",
            "tokens": """
            abcdef.0123456789abcdef
            <forever> <never> authentication,signing
            bootstrap token "abcdef" deleted
            """,
            "pods": "pod/near condition met\npod/far condition met",
            "traffic": "far\nfar\nfar\nfar\nnear\nfar",
            "routes": "\(routes)\n1450",
            "repaired": "far\n\(routes)\nfar",
            "restarted": "Starting a worker on near (192.0.2.2)\nfar\n0 0",
            "reset": """
            Nothing of the cluster is left.
            Nothing of the cluster is left.
            node "near" deleted
            node "far" deleted
            """,
        ]
        KubectlScript.compare(output, expected)
    }

    /// The command is killed as it reports each step; the cluster goes on writing, and the same command ends the join.
    @Test(.long, .isolatedMachine) func anInterruptedJoinIsRepeated() throws {
        let worker = LongTests.cases(["'TLS bootstrap'", "discovery", "'pod CIDR'"])
        let controlPlane = LongTests.cases(["'store member'", "discovery", "quorum"])
        let output = try IsolatedMachine.run(
            Self.hosts + ShellScript.text("MultiNode/interrupted-join") + """
                try worker tail \(worker.joined(separator: " "))
                try 'control plane' head \(controlPlane.joined(separator: " "))
                """
        )
        let expected = String(repeating: "Ready Ready\n", count: worker.count) + "node/first\n0"
        KubectlScript.compare(output, ["worker": expected, "control plane": expected])
    }

    /// The node's process is held back before it has run a line of its own, and the command that started it is killed.
    @Test(.isolatedMachine) func aNodeThatIsStartingCountsAsRunning() throws {
        let output = try IsolatedMachine.run(
            #"""
            $M up --detach $F >/dev/null & command=$!
            until child=$(pgrep -P $command -f ready-descriptor); do kill -0 $command || exit; done
            kill -STOP $child; kill -9 $command; wait $command 2>/dev/null
            echo "== lock"; flock -ns $D/state/martlet.pid echo free || echo held
            kill -CONT $child
            echo "== again"; $M up --detach $F | sed 's/[0-9]//g'
            """#
        )
        let again = "The cluster is running already (process ) and ready; nothing to do."
        KubectlScript.compare(output, ["lock": "held", "again": again])
    }

    @Test(.isolatedMachine) func anotherBuildSaysThatItIsNotTheOneThatRuns() throws {
        let output = try IsolatedMachine.run(
            """
            $M up --detach $F >/dev/null; cp $M $D/other
            echo "== other"; $D/other up --detach $F; echo "status $?"
            """
        )
        #expect(output["other"]?.contains("but from another executable") == true, "\(output)")
        #expect(output["other"]?.hasSuffix("status 0") == true, "\(output)")
    }

    /// Such a node does not wait for its pod CIDR, which must not count as a change when it comes.
    @Test(.long, .isolatedMachine) func nodesJoinWithoutAPodNetwork() throws {
        let output = try IsolatedMachine.run(
            Self.hosts + #"""
                [ ! -d /etc/cni ] || mount -t tmpfs none /etc/cni
                $M init $F --network-backend none --skip-phases addon > $D/init 2>&1 || cat $D/init
                read -r _ join < <(tail -n 1 $D/init)
                echo "== joined"; at near $join | tail -n 1
                k get nodes --no-headers | awk '{ print $1, $2 }'; k get services -A -o name; nft list tables
                on near $M stop --data-dir $D/near | tail -n 1; grep -c error $D/near-state/martlet.log
                at near reset >/dev/null
                """#
        )
        let expected = """
            The Node is NotReady until a CNI provider has configured /etc/cni/net.d.
            first NotReady
            near NotReady
            service/kubernetes
            Stopped. Pods keep running; `martlet stop --all` stops them, too.
            0
            """
        KubectlScript.compare(output, ["joined": expected])
    }

    /// With wireguard-go in the kernel's place, which not every machine has.
    @Test(.isolatedMachine, .needs("/usr/bin/wg", "/usr/bin/wireguard-go"))
    func thePodNetworkIsEncrypted() throws {
        let range = try #require(CIDR("10.244.0.0/16"))
        let tunnels = ["first", "near"].map { name in
            var options = ClusterOptions(nodeName: name, nodeAddress: "", podRange: range, serviceRange: range)
            options.stateDirectory = "/run/\(name)"
            return options.tunnelName
        }
        let output = try IsolatedMachine.run(
            Self.hosts
                + ShellScript.text(
                    "MultiNode/the-pod-network-is-encrypted",
                    variables: ["first_tunnel": tunnels[0], "near_tunnel": tunnels[1]]
                )
        )
        KubectlScript.compare(output, ["traffic": "hello\n1440\n1\npackets 0"])
    }
}
