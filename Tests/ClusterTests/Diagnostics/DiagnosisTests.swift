import TestSupport
import Testing

/// Breaks machines in many ways, each of which `martlet status` or `martlet check` must name.
@Suite(.isolatedMachine)
struct DiagnosisTests {
    /// Runs a script, and expects that each section contains its texts.
    private func run(_ name: String, expecting sections: [String: [String]]) throws -> [String: String] {
        let output = try IsolatedMachine.run(
            ShellScript.localCluster + ShellScript.text("Diagnosis/functions") + ShellScript.text("Diagnosis/\(name)")
        )
        for (section, texts) in sections {
            let found = output[section] ?? output[""] ?? ""
            #expect(texts.filter { !found.contains($0) } == [], "\(section): \(found)")
        }
        return output
    }

    @Test func faultsOfOneMachineAreNamed() throws {
        let trials = ["pod to pod", "Service", "DNS", "egress", "MTU", "volume", "name server"].map { "✓ \($0)" }
        let output = try self.run(
            "faults-of-one-machine-are-named",
            expecting: [
                "no cluster": ["there is no cluster in", "status 1"],
                "sound machine": ["✓ machine", "status 0"],
                "unfit machine": [
                    "port 6443 is taken by python3", "apt install containernetworking-plugins", "is read-only",
                    "status 2",
                ],
                "sound cluster": trials + ["status 0"],
                "sound status": [
                    "✓ kubelet", "✓ scheduler", "one  leader", "one  Ready", "/martlet-one-", "192.0.2.2:3128",
                    "status 0",
                ],
                "interrupted": ["status 143"],
                "dropped packets": [
                    "cannot reach another one on its node", "cannot reach 192.0.2.2, although its node can",
                    "FORWARD chain, and --manage-firewall is false", "the name server 192.0.2.53 is dead", "status 2",
                ],
                "leftovers": ["status 0"],
                "host faults": [
                    "sysctl -w net.ipv4.ip_forward=1", "sysctl -w net.bridge.bridge-nf-call-iptables=1",
                    "is nearly full",
                    "overlaps the route to 10.100.0.0/16", "the clock of the node hasty is 2h ahead",
                    "a process crashed",
                    "status 2",
                ],
                "silent API": ["the API does not serve", "its process is stopped", "hello running", "status 2"],
                "stopped": ["Martlet is not running", "hello running", "the certificate kubelet expired", "status 2"],
                "json": ["one true"],
                "bundles": [
                    "600\n600", "/status.json", "/crashes/", "/network/routes.txt", "Leak", "table inet martlet",
                ],
            ]
        )
        #expect(output["secrets"] == "")
        #expect(output["sound status"]?.contains("planted") == false)
    }

    @Test(.long) func faultsBetweenNodesAreNamed() throws {
        let output = try self.run(
            "faults-between-nodes-are-named",
            expecting: [
                "sound": ["✓ pod to pod across nodes", "✓ egress", "1450 bytes", "status 0"],
                "worker": ["✓ pod to pod", "✓ Service", "✓ DNS", "✓ egress", "status 0"],
                "blocked port": ["cannot reach one on node-2", "VXLAN's UDP port 8472", "status 2"],
                "narrow tunnel": ["vanish on the way to node-2, while those of 1350 pass", "mtu 1400", "status 2"],
                "small MTU": ["vanish on the way to node-2, while those of 1400 pass", "mtu 1400", "status 2"],
                "node off": ["martlet node start node-2", "status 2"],
                "bundle": ["/nodes/node-1/rules/nftables.txt", "/nodes/node-2/configuration.txt"],
            ]
        )
        #expect(output["leftovers"] == "status 0")
    }
}
