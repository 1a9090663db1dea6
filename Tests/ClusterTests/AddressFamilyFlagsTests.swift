import ArgumentParser
import Core
import Testing

@testable import NodeConfiguration

/// The flags that decide the IP families of a cluster.
struct AddressFamilyFlagsTests {
    private func options(_ line: String) throws -> ClusterOptions {
        try ClusterOptions(arguments: "--data-dir=/nonexistent " + line)
    }

    @Test(arguments: [
        ("--node-ip 192.0.2.1", "192.0.2.1 10.244.0.0/16 10.96.0.0/12"),
        ("--node-ip 2001:DB8:0::1", "2001:db8::1 fd00:10:244::/56 fd00:10:96::/112"),
        (
            "--node-ip 192.0.2.1,2001:db8::1 --pod-network-cidr fd01::/48,10.1.0.0/16",
            "2001:db8::1,192.0.2.1 fd01::/48,10.1.0.0/16 fd00:10:96::/112,10.96.0.0/12"
        ),
    ])
    func flagsThatAreLeftOutFollowTheOthers(line: String, expected: String) throws {
        let flags = try self.options(line).flags
        #expect(
            ["--node-ip", "--pod-cidr", "--service-cidr"].compactMap { flags[$0] }.joined(separator: " ") == expected
        )
        #expect(try ClusterOptions(flags: flags).flags == flags)
    }

    @Test(arguments: [
        "--pod-cidr=", "--pod-cidr 10.1.0.0/16,", "--pod-cidr 10.1.0.0/16,10.2.0.0/16", "--pod-cidr fd00::1/56",
        "--pod-cidr ::ffff:10.0.0.0/112", "--pod-cidr ::/0", "--service-cidr fd00::/64", "--service-cidr fd00::/126",
        "--pod-cidr 10.1.0.0/16,fd01::/56 --service-cidr 10.2.0.0/16",
        "--pod-cidr 10.1.0.0/16,fd01::/56 --service-cidr fd02::/112,10.2.0.0/16",
        "--pod-cidr 10.1.0.0/16 --node-ip 2001:db8::1", "--node-ip 2001:db8::1,2001:db8::2",
        "--node-ip 192.0.2.1 --control-plane-vip 2001:db8::9",
        "--pod-cidr fd01::/56 --nodes 2 --nodes-cidr 10.1.0.0/24",
    ])
    func contradictionsAreRefused(line: String) {
        #expect(throws: (any Error).self) { try self.options(line) }
    }

    @Test(arguments: [
        ("[2001:DB8::1]:7443", "[2001:db8::1]:7443"), ("[2001:db8::1]", "[2001:db8::1]:6443"),
        ("2001:db8::1", "[2001:db8::1]:6443"), ("192.0.2.1", "192.0.2.1:6443"), ("API.example:1", "api.example:1"),
        ("[2001:db8::1]:", nil), ("[api]:1", nil), ("[", nil), (":1", nil), ("a:b:1", nil),
    ])
    func endpointsTakeBrackets(text: String, expected: String?) {
        #expect(ControlPlaneEndpoint(argument: text)?.description == expected)
    }
}
