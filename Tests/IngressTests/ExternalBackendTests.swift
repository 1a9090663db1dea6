import Core
import KubernetesAPI
import TestSupport
import Testing
import Wire

@testable import Ingress

struct ExternalBackendTests {
    private static let key = ExternalNames.Key(namespace: "default", host: "far.example")

    /// Returns the addresses to which an Ingress for an ExternalName leads, and the number of reported problems.
    private func follow(_ name: String, resolvingTo address: String) throws -> (addresses: [String], problems: Int) {
        var scene = try Scene()
        let shared = "metadata: {name: s, namespace: other, annotations: {martlet.io/share-hosts-with: default}}"
        try scene.add(CoreV1.Service.self, "{\(shared), spec: {ports: [{name: web, port: 80}]}}")
        let spec = "spec: {type: ExternalName, externalName: '\(name)'}"
        try scene.add(CoreV1.Service.self, "{metadata: {name: far, namespace: default}, \(spec)}")
        try scene.ingress("far", "rules: [\(Scene.rule("far.test", Scene.path("/", to: "far")))]")
        let outcome = scene.translate()
        guard case .service(let backend) = outcome.table.ports.first?.rules.first?.choices.first?.action.target else {
            return ([], outcome.problems["far"]?.count ?? 0)
        }
        var names = ExternalNames()
        names.keep([Self.key])
        _ = names.finish(Self.key, addresses: [IPAddress(address)].compactMap(\.self), now: Scene.start)
        let slice = DiscoveryV1.EndpointSlice {
            $0.ports = [
                DiscoveryV1.EndpointPort {
                    $0.name = "web"
                    $0.port = 8080
                }
            ]
            $0.endpoints = [DiscoveryV1.Endpoint { $0.addresses = [address] }]
        }
        let local = try #require(IPAddress("172.17.0.1"))
        let pods = try #require(CIDR("10.244.0.0/16"))
        var finder = EndpointFinder(outcome.table, names: names, localAddresses: [local], clusterRanges: [pods]) {
            $0 == "other/s" ? [slice] : []
        }
        let groups = finder.endpoints(of: backend) ?? []
        return (groups.flatMap { group in group.addresses.map { "\($0):\(group.port)" } }, finder.problems.count)
    }

    @Test func namesLeadToOutsideHostsAndToServices() throws {
        #expect(try self.follow("far.example.", resolvingTo: "203.0.113.5") == (["203.0.113.5:80"], 0))
        #expect(try self.follow("203.0.113.6", resolvingTo: "") == (["203.0.113.6:80"], 0))
        #expect(try self.follow("s.other.svc.cluster.local", resolvingTo: "10.244.0.5") == (["10.244.0.5:8080"], 0))
    }

    @Test(arguments: [
        "", "127.0.0.1", "::1", "::ffff:127.0.0.1", "0.0.0.0", "169.254.169.254", "fd00:ec2::254", "192.0.2.1",
        "172.17.0.1", "10.244.1.1",
    ])
    func internalAddressesAreRefused(address: String) throws {
        #expect(try self.follow("far.example", resolvingTo: address) == ([], 1))
    }

    @Test(arguments: [
        "localhost", "127.0.0.1", "far.default.svc", "gone.default.svc", "a.other.svc", "pod.s.other.svc",
        "s.other.svc",
    ])
    func namesOfNodesAndOfNothingAreRefused(name: String) throws {
        #expect(try self.follow(name, resolvingTo: "192.0.2.1") == ([], 1))
    }

    @Test func lookupsAreFairAndAnswersOutliveFailures() throws {
        var names = ExternalNames()
        names.keep(Set([Self.key] + (1...50).map { .init(namespace: "busy", host: "\($0).example") }))
        let begun = (0..<4).map { _ in names.begin(now: Scene.start)?.namespace }
        #expect(begun == ["busy", "busy", "default", nil] && names[Self.key] == nil)
        let addresses = [try #require(IPAddress("203.0.113.5"))]
        _ = names.finish(Self.key, addresses: addresses, now: Scene.start)
        let next = [29, 30].map { names.begin(now: Scene.start + .seconds($0 as Int)) }
        #expect(next == [nil, Self.key])
        let changes = [31, 301].map { names.finish(Self.key, addresses: [], now: Scene.start + .seconds($0 as Int)) }
        #expect(changes == [false, true] && names[Self.key] == [])
    }

    @Test func theSystemResolvesNames() async throws {
        let resolver = ExternalResolver(clock: SystemWallClock()) {}
        let key = ExternalNames.Key(namespace: "default", host: "localhost")
        resolver.refresh([key])
        try await eventually { resolver.names[key] != nil }
        #expect(resolver.names[key]?.first?.specialRange == .loopback)
    }
}
