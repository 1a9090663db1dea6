import Core
import KubernetesAPI
import Settings
import Testing
import Wire

@testable import NodeConfiguration

/// The decisions of `martlet join` and of an upgrade about what a node may have.
struct NodeRightsTests {
    /// A worker's name and address, and the flag that has to change.
    private static let workers: [(String, String, String?)] = [
        ("worker", "192.0.2.3", nil), ("kubernetes.default", "192.0.2.3", "--node-name"),
        ("api.example.org", "192.0.2.3", "--node-name"), ("worker", "192.0.2.100", "--node-ip"),
        ("worker", "192.0.2.201", "--node-ip"), ("worker", "10.96.0.1", "--node-ip"),
    ]

    @Test(arguments: Self.workers)
    func joinNamesTheFlagOfWhatIsReserved(name: String, address: String, flag: String?) throws {
        let pods = try #require(CIDR("10.244.0.0/16"))
        let services = try #require(CIDR("10.96.0.0/12"))
        var options = ClusterOptions(nodeName: name, nodeAddress: address, podRange: pods, serviceRange: services)
        options.role = .worker
        let flags = [
            "--control-plane-endpoint": "api.example.org:6443", "--control-plane-vip": "192.0.2.100",
            "--load-balancer-pool": "192.0.2.200-192.0.2.210",
        ]
        var advice: String?
        do {
            try options.checkIsNotReserved(byControlPlanes: NodeDocument(saved: flags))
        } catch {
            advice = "\(error)".split(separator: " ").last.map(String.init)
        }
        #expect(advice == flag)
    }
}
