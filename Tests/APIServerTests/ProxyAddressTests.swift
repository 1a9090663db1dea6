import Documents
import KubernetesAPI
import NIOCore
import Testing

@testable import APIServer
@testable import Transport

/// `pods/proxy`, `services/proxy` and `nodes/proxy` lead to pods and nodes, and not to what listens on the server's own
/// machine for that alone.
struct ProxyAddressTests {
    private static let core = "/api/v1/namespaces/default"

    private func addPod(_ server: TestServer, address: String) async throws {
        let status = #"{"status":{"podIP":"\#(address)","podIPs":[{"ip":"\#(address)"}]}}"#
        let answer = try await server.mergePatch(Self.core + "/pods/p/status", status)
        #expect(answer.status == 200, "\(answer.text)")
    }

    @Test func podsAreNotAtLoopbackOrLinkLocalAddresses() async throws {
        try await TestServer.run {
            $0.disabledAdmissionPlugins = ["ServiceAccount"]
            $0.features = FeatureGates([], without: [.strictIPCIDRValidation])
        } _: { server in
            let pod = #"{"metadata":{"name":"p"},"spec":{"containers":[{"name":"c","image":"i"}]}}"#
            try await server.make(Self.core + "/pods", pod)
            for address in [
                "127.0.0.1", "127.9.9.9", "0.0.0.0", "::", "::1", "0:0:0:0:0:0:0:1", "::ffff:127.0.0.1",
                "::ffff:7f00:1",
                "169.254.169.254", "fe80::1", "224.0.0.1",
            ] {
                try await self.addPod(server, address: address)
                let answer = try await server.send("GET", Self.core + "/pods/p:\(server.port)/proxy/")
                #expect(answer.status == 400, "\(address)")
                #expect(answer["message"] == "address not allowed")
            }
        }
    }

    /// What is behind the proxy decides by itself what a method means.
    @Test(arguments: [("OPTIONS", 404), ("PATCH", 404), ("HEAD", 404), ("TRACE", 405)])
    func methodsArePassedOn(method: String, status: Int) async throws {
        try await TestServer.run { server in
            for path in ["/api/v1/nodes/none", Self.core + "/pods/none"] {
                let answer = try await server.send(method, path + "/proxy/")
                #expect(answer.status == status)
            }
        }
    }

    /// Names are looked up before the check: those of nodes may be anything.
    @Test func nodesAreNotAtLoopbackOrLinkLocalAddresses() async throws {
        try await TestServer.run { server in
            try await server.make("/api/v1/nodes", #"{"metadata":{"name":"n"}}"#)
            for (type, address) in [
                ("InternalIP", "127.0.0.1"), ("InternalIP", "::1"), ("ExternalIP", "169.254.169.254"),
                ("Hostname", "localhost"), ("InternalDNS", "localhost"), ("Hostname", "127.1"),
                ("Hostname", "0x7f000001"),
            ] {
                // A merge patch replaces the list.
                let status = #"{"status":{"addresses":[{"type":"\#(type)","address":"\#(address)"}]}}"#
                #expect(try await server.mergePatch("/api/v1/nodes/n/status", status).status == 200)
                for name in ["n", "n:\(server.port)", "https:n:\(server.port)"] {
                    let answer = try await server.send("GET", "/api/v1/nodes/\(name)/proxy/healthz")
                    #expect(answer.status == 400, "\(address)")
                    #expect(answer["message"] == "address not allowed")
                }
            }
        }
    }

    /// Whoever may write Endpoints could else send the server to any address.
    @Test func servicesLeadToTheirPodsOnly() async throws {
        try await TestServer.run {
            $0.disabledAdmissionPlugins = ["ServiceAccount"]
        } _: { server in
            let pod = #"{"metadata":{"name":"p"},"spec":{"containers":[{"name":"c","image":"i"}]}}"#
            try await server.make(Self.core + "/pods", pod)
            try await self.addPod(server, address: "10.1.2.3")
            let target = #""targetRef":{"kind":"Pod","namespace":"default","name":"#
            for (name, endpoint) in [
                ("a", #"{"ip":"10.1.2.3"}"#), ("b", #"{"ip":"10.1.2.4",\#(target)"p"}}"#),
                ("c", #"{"ip":"10.1.2.3",\#(target)"q"}}"#),
                ("d", #"{"ip":"10.1.2.3","targetRef":{"kind":"Pod","namespace":"other","name":"p"}}"#),
            ] {
                let subset = #"{"addresses":[\#(endpoint)],"ports":[{"port":80}]}"#
                let body = #"{"metadata":{"name":"\#(name)"},"subsets":[\#(subset)]}"#
                try await server.make(Self.core + "/endpoints", body)
                let answer = try await server.send("GET", Self.core + "/services/http:\(name):/proxy/")
                #expect(answer.status == 503)
                #expect(answer["message"] == .string(#"no endpoints available for service "\#(name)""#))
            }
        }
    }

    /// The address is forbidden, so that the answer shows that it was chosen, and nothing has to listen there.
    @Test func servicesLeadToThePodsOfTheirSlices() async throws {
        try await TestServer.run {
            $0.disabledAdmissionPlugins = ["ServiceAccount"]
        } _: { server in
            let pod = #"{"metadata":{"name":"p"},"spec":{"containers":[{"name":"c","image":"i"}]}}"#
            try await server.make(Self.core + "/pods", pod)
            try await self.addPod(server, address: "239.1.2.3")
            let target = #""targetRef":{"kind":"Pod","namespace":"default","name":"p"}"#
            for (name, fields, status) in [
                ("ready", target, 400), ("unready", target + #","conditions":{"ready":false}"#, 503),
                ("foreign", #""hostname":"h""#, 503),
            ] {
                let slice = """
                    {"metadata":{"name":"\(name)-1","labels":{"kubernetes.io/service-name":"\(name)"}},
                    "addressType":"IPv4","endpoints":[{"addresses":["239.1.2.3"],\(fields)}],"ports":[{"port":80}]}
                    """
                try await server.make("/apis/discovery.k8s.io/v1/namespaces/default/endpointslices", slice)
                let answer = try await server.send("GET", Self.core + "/services/http:\(name):/proxy/")
                #expect(answer.status == status, "\(answer.text)")
                #expect((answer["message"] == "address not allowed") == (name == "ready"))
            }
        }
    }

    /// Whoever answers for a name could else mix a forbidden address in, to be connected to where another fails.
    @Test func allAddressesOfANameMustBeAllowed() async throws {
        let lookups = NameLookups { name in
            try ["192.0.2.2", name == "mixed" ? "127.0.0.1" : "192.0.2.3"].map {
                try SocketAddress(ipAddress: $0, port: 0)
            }
        }
        #expect(try await ProxyableAddress.resolve("plain", lookups: lookups) == "192.0.2.2")
        let error = await #expect(throws: StatusError.self) {
            try await ProxyableAddress.resolve("mixed", lookups: lookups)
        }
        #expect(error?.status.message == "address not allowed")
    }

    /// What was checked is what is connected to, in a form that every reader understands alike.
    @Test func namesBecomeTheAddressThatWasChecked() async throws {
        #expect(try await ProxyableAddress.resolve("::ffff:192.0.2.1") == "192.0.2.1")
        #expect(try await ProxyableAddress.resolve("2001:DB8::0:1") == "2001:db8::1")
        #expect(try await ProxyableAddress.resolve("3221225985") == "192.0.2.1")
        let error = await #expect(throws: StatusError.self) { try await ProxyableAddress.resolve("a name.invalid") }
        #expect(error?.status.message == "lookup a name.invalid: no such host")
    }
}
