import TestSupport
import Testing

/// Clusters behind real rules of iptables-nft, iptables-legacy and nftables. Docker, ufw and firewalld themselves are
/// tried in `Tests/Machines`.
struct FirewallTests {
    private static let functions = ShellScript.text("AddressFamily/functions") + ShellScript.text("Firewall/functions")

    @Test(.isolatedMachine) func podsWorkBehindAllKindsOfFirewall() throws {
        let output = try IsolatedMachine.run(
            Self.functions + ShellScript.text("NetworkPolicy/functions")
                + ShellScript.text("Firewall/pods-work-behind-all-kinds-of-firewall")
        )
        let expected = [
            "pods": "web\nweb\nweb\nweb\nout\nout\n1",
            "published": "7 web",
            "closed": "6 0.000000\n0",
            "places": "-P FORWARD ACCEPT\n-j DROP\n-j ACCEPT\n-j refuse\ndrop\naccept\nreject\ndrop",
            "reloaded": "web\nweb",
            "denied": "28\nblocked",
            "Docker": "-P FORWARD DROP\nweb",
            "log": "added the rule\nfound a firewall\niptables-legacy -I INPUT -p tcp --dport 6443\nrestored the rule",
            "reset": "1",
        ]
        KubectlScript.compare(output, expected)
    }

    @Test(.isolatedMachine) func nodesReachEachOtherOnceTheNamedPortIsOpen() throws {
        let output = try IsolatedMachine.run(
            ShellScript.text("MultiNode/hosts") + Self.functions + ShellScript.text("Firewall/nodes-reach-each-other")
        )
        let expected = [
            "named": "iptables-nft -I INPUT -p tcp --dport 6443 -j ACCEPT\nufw allow 6443/tcp",
            "joined": "hel\nok",
            "stranger": "0.000000",
            "switched off": "0\n0",
        ]
        KubectlScript.compare(output, expected)
    }
}
