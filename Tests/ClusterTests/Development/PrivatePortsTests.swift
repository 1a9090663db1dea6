import Settings
import Testing

@testable import NodeConfiguration
@testable import NodeState

/// The host's ports for a cluster in namespaces.
struct PrivatePortsTests {
    private static let automatic = [PublishedPort(20_001, to: 6443), PublishedPort(20_002, to: 80)]

    private static func ports(_ flags: [String: String], automatic: [PublishedPort] = Self.automatic) -> PrivatePorts {
        PrivatePorts(NodeDocument(saved: flags).decode().settings, automatic: automatic, hasRoot: false)
    }

    @Test func servedPortsGetTheirAutomaticOnesOrUnprivilegedOnes() {
        let all = Self.ports([:]).all(served: [80, 443, 7000]).map(\.description)
        #expect(all == ["127.0.0.1:7000:7000", "127.0.0.1:8443:443", "127.0.0.1:20001:6443", "127.0.0.1:20002:80"])
    }

    @Test func theSettingsOverrideAutomaticPorts() {
        let ports = Self.ports(["--publish": "7443:6443,9000:80"])
        #expect(ports.apiEndpoint.port == 7443)
        #expect(ports.hostPort(for: 80) == 9000)
    }

    @Test(arguments: ["0.0.0.0", "192.0.2.1"]) func theRegistryAndTheAPIStayAtTheLoopback(address: String) {
        let ports = Self.ports(["--publish-address": address, "--local-registry-port": "5001"])
        #expect(ports.all(served: []).filter { $0.nodePort == 5001 }.map(\.place) == ["127.0.0.1:5001"])
        #expect(ports.apiEndpoint.url == "https://127.0.0.1:20001")
    }
}
