import TestSupport
import Testing

/// Whole clusters with IPv6: beside IPv4, and alone.
struct AddressFamilyTests {
    /// `pod NAME NODE` runs a web server with probes and a host port, behind a NodePort service of all families.
    /// `traces` prints what a cluster may leave on a machine.
    private static let functions = ShellScript.text("AddressFamily/functions")

    /// A client at 2001:db8:1::2 is the machine's router.
    private static let dualStack = ShellScript.text("AddressFamily/dual-stack")

    @Test(.isolatedMachine) func aMachineWithBothFamiliesGetsADualStackCluster() throws {
        KubectlScript.compare(
            try IsolatedMachine.run(Self.functions + Self.dualStack),
            [
                "addresses": """
                ["10.244.0.0/24","fd00:10:244::/64"]
                192.0.2.1 2001:db8:1::1
                ["IPv4","IPv6"]
                ["IPv4"]
                2
                """,
                "from the node": "web\nweb\nweb", "from outside": "web\nweb\nweb\nweb\nok",
                "from a pod": "web\nresolved\nworld", "repaired": "web", "the families stay": "web", "reset": "",
            ]
        )
    }

    private static let alone = ShellScript.text("AddressFamily/alone")

    @Test(.isolatedMachine, .long) func twoNodesNeedNoIPv4() throws {
        KubectlScript.compare(
            try IsolatedMachine.run(Self.functions + Self.alone),
            [
                "addresses": """
                fd00:172:30::b fd00:172:30::c
                ["fd00:10:244::/64"] ["fd00:10:244:1::/64"]
                ["fd00:10:96::1"]
                IPv6
                nameserver fd00:10:96::a
                1430
                """,
                "pods": "two\nnot masqueraded", "services": "two\none\ntwo", "ports": "two\ntwo\ntwo",
                "through the API server": "two\ntwo", "policy": "two", "reset": "",
            ]
        )
    }
}
