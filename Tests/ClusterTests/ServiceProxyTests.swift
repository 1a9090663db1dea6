import TestSupport
import Testing

/// The service proxy in a cluster, with the node's own processes as clients and endpoints.
struct ServiceProxyTests {
    @Test(.isolatedMachine, .needs("/usr/bin/python3")) func flowsMoveOnAndTheTableOfAFormerVersionGoes() throws {
        let output = try IsolatedMachine.run(
            Self.helpers + ShellScript.text("ServiceProxy/flows-move-on-and-the-table-of-a-former-version-goes")
        )
        #expect(output["flows"] == "7001\n7002", "\(output)")
        #expect(output["restart"] == "7001\n0", "\(output)")
        #expect(output["health"] == "true\n1\n503\n200", "\(output)")
        #expect(output["deleted"] == "7002\n0", "\(output)")
        let added = "10.32.0.7   services/default/echo\n7002\nservicecidr.networking.k8s.io/kubernetes"
        #expect(output["added range"] == added, "\(output)")
        #expect(output["reset"] == "", "\(output)")
    }

    /// Servers that answer with their ports, and a client that keeps its own, and so its conntrack entry.
    private static let helpers = ShellScript.text("ServiceProxy/helpers")
}
