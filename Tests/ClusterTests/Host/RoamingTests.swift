import TestSupport
import Testing

/// Nodes on machines whose addresses, routes and names change.
@Suite(.isolatedMachine)
struct RoamingTests {
    private func run(_ name: String) throws -> [String: String] {
        try IsolatedMachine.run(ShellScript.text("Roaming/functions") + ShellScript.text("Roaming/\(name)"))
    }

    @Test(.needs("/usr/sbin/haproxy")) func aSingleNodeFollowsItsMachine() throws {
        KubectlScript.compare(
            try self.run("a-single-node-follows-its-machine"),
            [
                "offline": "10.244.0.1\nhello",
                "online": "8 198.51.100.7\nhello\nhello\nhello\nok",
                "no default route": "8 10.100.0.7\nhello\nhello\nhello\nok",
                "collision": "--service-cidr 10.96.0.0/12 overlaps the network 10.100.0.0/24 of the link up0",
                "marker": "--node-ip 10.100.0.7", "pods": "same", "renamed": "node/laptop",
            ]
        )
    }

    @Test func ownLinksAndCollidingRangesAreAvoided() throws {
        let pods = "--pod-cidr 10.244.0.0/16 overlaps the network 10.244.3.0/24 of the link up0"
        let services = "--service-cidr 10.96.0.0/12 overlaps the name server 10.96.0.10 in /etc/resolv.conf"
        KubectlScript.compare(
            try self.run("own-links-and-colliding-ranges-are-avoided"),
            [
                "refused": """
                  - \(pods): use --pod-cidr 172.28.0.0/16 instead
                  - [AddressRanges] \(pods): use --pod-cidr 172.28.0.0/16 instead
                """,
                "chosen": """
                Note: The default \(pods), so it is 172.28.0.0/16,fd00:10:244::/56 here.
                Note: The default \(services), so it is 10.196.0.0/16,fd00:10:96::/112 here.
                10.244.3.7 fec0::15
                """,
                "restarted": "10.244.3.7 fec0::15\nsame certificates\n172.28.0.0/24\n10.196.0.1",
                "floating": "(172.28.0.1)",
            ]
        )
    }

    @Test func aControlPlaneHasBothAddressesOnOneLink() throws {
        KubectlScript.compare(
            try self.run("a-control-plane-has-both-addresses-on-one-link"),
            ["without": "198.51.100.7", "with": "198.51.100.7 2001:db8:7::7"]
        )
    }

    @Test(.long) func aControlPlaneWithANewAddressJoinsAgain() throws {
        let step = "the line that `martlet certs upload` prints"
        KubectlScript.compare(
            try self.run("a-control-plane-with-a-new-address-joins-again"),
            [
                "named": "saved", "logged": step, "refused": "\(step)\n\(step)",
                "joined": "172.30.0.77\nhttps://172.30.0.12:2379 https://172.30.0.77:2379",
            ]
        )
    }
}
