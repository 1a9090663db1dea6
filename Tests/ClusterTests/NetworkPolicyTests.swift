import TestSupport
import Testing

/// NetworkPolicies in running clusters. The matrix of all their fields is in `PolicyMatrixTests`.
struct NetworkPolicyTests {
    /// `reach POD HOST` tries for a second; `denied POD HOST` succeeds only where that try was made, and timed out.
    private static let functions = ShellScript.text("NetworkPolicy/functions")

    @Test(.isolatedMachine) func policiesHoldFromAPodsStartAndWhileMartletIsDown() throws {
        let output = try IsolatedMachine.run(
            Self.functions + ShellScript.text("NetworkPolicy/policies-hold-from-a-pods-start-and-while-martlet-is-down")
        )
        KubectlScript.compare(
            output,
            [
                "none": "0\nweb", "allowed": "web\nweb\nweb", "first packet": "1\ndone", "node": "blocked",
                "repaired": "blocked", "down": "28", "relabelled": "web", "deleted": "0", "reset": "",
            ]
        )
    }

    @Test(.isolatedMachine, .long) func adminPoliciesComeFirstAndLastWithIPv6Alone() throws {
        let output = try IsolatedMachine.run(
            Self.functions + ShellScript.text("NetworkPolicy/admin-policies-come-first-and-last-with-ipv6-alone")
        )
        KubectlScript.compare(
            output,
            [
                "baseline": "blocked", "policy": "web", "nodes": "blocked",
                "admin": "adminnetworkpolicy.policy.networking.k8s.io/first created\nblocked",
                "invalid": """
                its name is default
                type cidr
                adminnetworkpolicy.policy.networking.k8s.io/first configured
                spec.ingress[0] has an invalid or unsupported peer or port: it allows nothing
                """,
                "deleted": "web", "one tier unserved": "blocked",
            ]
        )
    }

    @Test(.isolatedMachine, .long) func policiesHoldAcrossNodes() throws {
        let output = try IsolatedMachine.run(
            Self.functions + ShellScript.text("NetworkPolicy/policies-hold-across-nodes")
        )
        KubectlScript.compare(
            output,
            [
                "tunnel": "1", "ingress": "web\nblocked\nblocked", "worker's DNS": "web", "egress": "friend\nblocked",
                "rights": "yes\nno\nno\nno",
            ]
        )
    }
}
