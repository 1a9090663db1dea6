import Core
import Documents
import KubernetesAPI
import Store
import TestSupport
import Testing
import Transport
import Wire

@testable import APIServer

/// Cluster IPs from several ServiceCIDRs, and their IPAddresses.
struct ClusterIPTests {
    private static let services = "/api/v1/namespaces/default/services"
    private static let addresses = "/apis/networking.k8s.io/v1/ipaddresses"
    private static let ranges = "/apis/networking.k8s.io/v1/servicecidrs"

    private func make(_ name: String, at address: String = "", on server: TestServer) async throws -> String {
        let body = #"{"metadata":{"name":"\#(name)"},"spec":{"clusterIP":"\#(address)","ports":[{"port":80}]}}"#
        let answer = try await server.send("POST", Self.services, body)
        return answer["spec.clusterIP"]?.string ?? answer["message"]?.string ?? ""
    }

    private func holder(of address: String, on server: TestServer) async throws -> String? {
        try await server.send("GET", "\(Self.addresses)/\(address)")["spec.parentRef.name"]?.string
    }

    private func service(_ name: String, at address: String) -> CoreV1.Service {
        CoreV1.Service {
            $0.metadata.namespace = "default"
            $0.metadata.name = name
            $0.spec.clusterIP = address
        }
    }

    @Test func aSecondRangeServesWhenTheFirstIsFull() async throws {
        try await TestServer.run(store: MemoryStore()) {
            $0.serviceCIDRs = ["10.96.0.0/30"]
            $0.advertiseAddress = "192.0.2.1"
        } _: { server in
            #expect(try await self.make("a", on: server) == "10.96.0.2")
            #expect(try await self.make("b", on: server).hasSuffix(#"for Service "b": range is full"#))
            let range = #"{"metadata":{"name":"more","finalizers":["a.io/b"]},"spec":{"cidrs":["10.1.0.0/29"]}}"#
            #expect(try await server.send("POST", Self.ranges, range).status == 201)
            let reserved = #"{"metadata":{"name":"10.1.0.6"},"spec":{"parentRef":{"resource":"a","name":"b"}}}"#
            #expect(try await server.send("POST", Self.addresses, reserved).status == 201)
            let given = try await withThrowingTaskGroup(of: String.self) { group in
                for number in 1...6 { group.addTask { try await self.make("s\(number)", on: server) } }
                return try await group.reduce(into: [String]()) { $0.append($1) }
            }
            #expect(given.filter { !$0.hasSuffix("full") }.sorted() == (1...5).map { "10.1.0.\($0)" })
            let name = try #require(try await self.holder(of: "10.1.0.3", on: server))
            _ = try await server.send("DELETE", "\(Self.services)/\(name)")
            // A Service that is refused gives its address back.
            #expect(try await self.make("a", on: server).hasSuffix("already exists"))
            #expect(try await self.holder(of: "10.1.0.3", on: server) == nil)
            _ = try await server.send("DELETE", "\(Self.ranges)/more")
            #expect(try await self.make("c", at: "10.1.0.3", on: server).hasSuffix("does not match the current range"))
        }
    }

    /// A store that is migrated from Kubernetes 1.32 has Services, but no IPAddresses.
    @Test func aStoredServiceKeepsItsAddressFromTheFirstRequestOn() async throws {
        let store = MemoryStore()
        let old = ObjectEnvelope(self.service("old", at: "10.96.0.5").underlying).bytes()
        _ = try await store.put(Array("/registry/services/specs/default/old".utf8), old)
        try await TestServer.run(store: store) { server in
            #expect(try await self.make("a", at: "10.96.0.5", on: server).hasSuffix("already allocated"))
            #expect(try await self.holder(of: "10.96.0.5", on: server) == "old")
            _ = try await server.send("DELETE", "\(Self.services)/old")
            #expect(try await self.make("a", at: "10.96.0.5", on: server) == "10.96.0.5")
        }
    }

    @Test func recordsFollowTheServices() throws {
        let start = Instant(nanosecondsSinceEpoch: 1_700_000_000_000_000_000)
        var repair = IPAddressRepair(ranges: [try #require(CIDR("10.1.0.0/24"))])
        for (number, name) in [(1, "right"), (2, "former"), (3, "gone"), (4, "foreign")] {
            let address = try #require(IPAddress("10.1.0.\(number)"))
            var record = NetworkingV1.IPAddress(clusterIP: address, of: self.service(name, at: "").metadata)
            record.metadata.creationTimestamp = MetaV1.Time(start)
            record.metadata.resourceVersion = "7"
            if name == "foreign" { record.metadata.labels = [:] }
            repair.add(record)
        }
        for (name, address) in [("right", "10.1.0.1"), ("twin", "10.1.0.1"), ("next", "10.1.0.2"), ("far", "10.2.0.1")]
        {
            repair.add(self.service(name, at: address))
        }
        #expect(repair.writes.map { "\($0.metadata.name) \($1)" } == ["10.1.0.2 7", "10.2.0.1 0"])
        #expect(repair.problems.count == 2)
        #expect(repair.leaked(now: start + .seconds(60)).isEmpty)
        #expect(repair.leaked(now: start + .seconds(61)).map(\.metadata.name) == ["10.1.0.3"])
    }
}
