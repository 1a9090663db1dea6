import Documents
import KubernetesAPI
import Synchronization
import Testing
import Transport

@testable import APIServer

/// Addresses and ports that services gain and lose as they change.
struct ServiceUpdateTests {
    private static let services = "/api/v1/namespaces/default/services"

    private func make(_ server: TestServer, _ name: String, _ spec: String) async throws -> TestResponse {
        let body = #"{"metadata":{"name":"\#(name)"},"spec":{\#(spec)}}"#
        return try await server.send("POST", Self.services, body)
    }

    private func ports(_ number: Int) -> String { #""type":"NodePort","ports":[{"port":80,"nodePort":\#(number)}]"# }

    @Test func everyAddressOfTheRangeCanBeHad() async throws {
        try await TestServer.run { server in
            let far = try await self.make(server, "a", #""clusterIP":"10.100.0.10","ports":[{"port":80}]"#)
            #expect(far.status == 201, "\(far.text)")
            let same = try await self.make(server, "b", #""clusterIP":"10.100.0.10","ports":[{"port":80}]"#)
            #expect(same.status == 422)
        }
    }

    /// The cluster has addresses of IPv4; who makes the endpoints of a service himself is not bound to that.
    @Test func familiesAreThoseOfTheCluster() async throws {
        try await TestServer.run { server in
            let free = try await self.make(server, "free", #""clusterIP":"None","ports":[{"port":80}]"#)
            #expect(free["spec.ipFamilyPolicy"] == "RequireDualStack")
            #expect(free["spec.ipFamilies"] == ["IPv4", "IPv6"])
            let own = try await self.make(server, "own", #""clusterIP":"None","selector":{"a":"b"}"#)
            #expect(own["spec.ipFamilyPolicy"] == "SingleStack")
            #expect(own["spec.ipFamilies"] == ["IPv4"])
            let six = try await self.make(server, "six", #""ipFamilies":["IPv6"],"ports":[{"port":80}]"#)
            #expect(
                six["message"]?.string == #"Service "six" is invalid: spec.ipFamilies[0]: Invalid value: "IPv6": not "#
                    + "configured on this cluster"
            )
            let dual = #""ipFamilyPolicy":"RequireDualStack","ports":[{"port":80}]"#
            #expect(
                try await self.make(server, "both", dual)["message"]?.string
                    == #"Service "both" is invalid: spec.ipFamilyPolicy: Invalid value: "RequireDualStack": this "#
                    + "cluster is not configured for dual-stack services"
            )
        }
    }

    @Test(arguments: ["None", "10.100.0.10", "192.0.2.1"])
    func anAddressMayNotChange(address: String) async throws {
        try await TestServer.run { server in
            #expect(try await self.make(server, "turn", #""ports":[{"port":80}]"#).status == 201)
            // As `kubectl apply` sends it: the list stays as it was.
            let change = #"{"spec":{"clusterIP":"\#(address)"}}"#
            let refused = try await server.mergePatch(Self.services + "/turn", change)
            #expect(
                refused["message"]?.string
                    == #"Service "turn" is invalid: spec.clusterIPs[0]: Invalid value: ["\#(address)"]: "#
                    + "may not change once set"
            )
        }
    }

    @Test func aRefusedUpdateChangesNothing() async throws {
        try await TestServer.run { server in
            #expect(try await self.make(server, "a", self.ports(30_080)).status == 201)
            let bad = #"{"spec":{"sessionAffinity":"Sometimes","ports":[{"port":80,"nodePort":30081}]}}"#
            #expect(try await server.mergePatch(Self.services + "/a", bad).status == 422)
            #expect(try await self.make(server, "b", self.ports(30_080)).status == 422, "it is still that of a")
            #expect(try await self.make(server, "b", self.ports(30_081)).status == 201, "it was given back")
            let moved = try await server.mergePatch(
                Self.services + "/a",
                #"{"spec":{"ports":[{"port":80,"nodePort":30082}]}}"#
            )
            #expect(moved.status == 200)
            #expect(try await self.make(server, "c", self.ports(30_080)).status == 201, "nobody has it any more")
        }
    }

    /// A write that has to begin anew takes and is charged what one write does.
    @Test func aContestedUpdateTakesEverythingOnce() async throws {
        try await TestServer.run { server in
            let quota = "/api/v1/namespaces/default/resourcequotas"
            let hard = #""hard":{"services.nodeports":"2"}"#
            _ = try await server.send("POST", quota, #"{"metadata":{"name":"q"},"spec":{\#(hard)}}"#)
            let counted = #"{"status":{\#(hard),"used":{"services.nodeports":"0"}}}"#
            #expect(try await server.mergePatch(quota + "/q/status", counted).status == 200)
            #expect(try await self.make(server, "a", #""ports":[{"port":80}]"#).status == 201)
            server.store.contested.withLock { $0 = "/registry/services/specs/default/a" }
            let changed = try await server.mergePatch(Self.services + "/a", "{\"spec\":{\(self.ports(30_090))}}")
            #expect(server.store.contested.withLock { $0 } == nil)
            #expect(changed.status == 200, "\(changed.text)")
            #expect(changed["spec.ports.0.nodePort"] == 30_090)
            let used = try await server.send("GET", quota + "/q")["status"]?["used"]
            #expect(used?["services.nodeports"] == "1")
        }
    }

    @Test func balancersGetAPortToAskAt() async throws {
        try await TestServer.run { server in
            let local = #""type":"LoadBalancer","externalTrafficPolicy":"Local","ports":[{"port":80}]"#
            let made = try await self.make(server, "a", local)
            let port = try #require(made["spec.healthCheckNodePort"]?.integer)
            #expect((30_000...32_767).contains(port))
            #expect(made["spec.ports.0.nodePort"] != .integer(port))
            let taken = try await self.make(server, "b", self.ports(Int(port)))
            #expect(taken.status == 422)
            let other = try await server.mergePatch(Self.services + "/a", #"{"spec":{"healthCheckNodePort":30001}}"#)
            #expect(
                other["message"] == #"Service "a" is invalid: spec.healthCheckNodePort: Forbidden: field is immutable"#
            )
            // What belongs to the old type goes with it.
            let plain = try await server.mergePatch(Self.services + "/a", #"{"spec":{"type":"ClusterIP"}}"#)
            #expect(plain.status == 200, "\(plain.text)")
            for field in ["healthCheckNodePort", "externalTrafficPolicy", "allocateLoadBalancerNodePorts"] {
                #expect(plain["spec"]?[field] == nil, "\(field)")
            }
            #expect(plain["spec"]?["ports"]?.array?.first?["nodePort"] == nil)
            #expect(try await self.make(server, "b", self.ports(Int(port))).status == 201)
        }
    }

    @Test func protocolsOfOnePortShareANumber() async throws {
        try await TestServer.run(store: MemoryStore()) {
            $0.serviceNodePorts = 31_000...31_001
        } _: { server in
            let both = #""type":"NodePort","ports":[{"name":"t","port":53},{"name":"u","port":53,"protocol":"UDP"}]"#
            let made = try await self.make(server, "a", both)
            let number = try #require(made["spec.ports.0.nodePort"]?.integer)
            #expect((31_000...31_001).contains(number))
            #expect(made["spec.ports.1.nodePort"] == .integer(number))
            #expect(try await self.make(server, "b", #""type":"NodePort","ports":[{"port":80}]"#).status == 201)
            let full = try await self.make(server, "c", #""type":"NodePort","ports":[{"port":80}]"#)
            #expect(full.status == 500)
            #expect(
                full["message"] == "Internal error occurred: failed to allocate a nodePort: range is full"
            )
            let outside = try await self.make(server, "c", self.ports(30_000))
            #expect(outside["message"]?.string?.hasSuffix("The range of valid ports is 31000-31001") == true)
        }
    }
}
