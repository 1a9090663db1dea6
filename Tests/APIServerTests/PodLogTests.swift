import Documents
import KubernetesAPI
import Testing
import Transport

/// Logs that the server passes on from a kubelet.
struct PodLogTests {
    @Test func logsComeFromTheKubelet() async throws {
        try await FakeKubelet.run { server in try await Self.check(server) }
    }

    private static func check(_ server: TestServer) async throws {
        let pod = """
            {"metadata":{"name":"p"},"spec":{"nodeName":"n",
            "containers":[{"name":"c","image":"i"},{"name":"broken","image":"i"}]}}
            """
        let made = try await server.send("POST", "/api/v1/namespaces/default/pods", pod)
        #expect(made.status == 201, "\(made.text)")
        let path = "/api/v1/namespaces/default/pods/p/log"
        let log = try await server.send("GET", path + "?container=c&tailLines=3")
        #expect(log.status == 200)
        #expect(log.text == "kube-apiserver\n/containerLogs/default/p/c?tailLines=3\n")
        // Flags are written in many ways, Python's among them; the kubelet hears of them in one.
        let flags = try await server.send("GET", path + "?container=c&follow=True&previous=0&timestamps=")
        #expect(flags.text == "kube-apiserver\n/containerLogs/default/p/c?follow=true&timestamps=true\n")
        let wrong = try await server.send("GET", path + "?container=c&tailLines=-1&limitBytes=0")
        #expect(wrong.status == 422)
        let lines = "tailLines: Invalid value: -1: must be greater than or equal to 0"
        let bytes = "limitBytes: Invalid value: 0: must be greater than 0"
        #expect(wrong["message"]?.string == #"PodLogOptions "p" is invalid: [\#(lines), \#(bytes)]"#)
        #expect(try await server.send("GET", path + "?container=c&tailLines=x").status == 400)
        let several = try await server.send("GET", path)
        #expect(several.status == 400)
        #expect(
            several["message"] == "a container name must be specified for pod p, choose one of: [c broken]"
        )
        let waiting = try await server.send("GET", path + "?container=broken")
        #expect(waiting.status == 400)
        #expect(waiting["message"] == #"container "broken" in pod "p" is waiting to start"#)
        let unknown = try await server.send("GET", path + "?container=x")
        #expect(unknown["message"] == "container x is not valid for pod p")
        try await Self.checkUnscheduled(server)
    }

    /// A pod that is nowhere has said nothing yet: that is no failure.
    private static func checkUnscheduled(_ server: TestServer) async throws {
        let pods = "/api/v1/namespaces/default/pods"
        let pod = #"{"metadata":{"name":"q"},"spec":{"containers":[{"name":"c","image":"i"}]}}"#
        #expect(try await server.send("POST", pods, pod).status == 201)
        for version in [HTTPClientOptions.Version.http1, .http2] {
            let client = try server.adminClient(version: version)
            let log = try await TestServer.send(client, "GET", pods + "/q/log")
            #expect(log.status == 204)
            #expect(log.bytes.isEmpty)
            #expect(log.headers.first("content-length") == nil)
            // The connection is good for more.
            #expect(try await TestServer.send(client, "GET", pods + "/q").status == 200)
            await client.shutdown()
        }
    }
}
