import Documents
import KubernetesAPI
import Testing
import Transport

@testable import APIServer

/// The health of the control plane's parts, as `kubectl get componentstatuses` asks for it.
struct ComponentStatusTests {
    private static let path = "/api/v1/componentstatuses"

    @Test func partsOfThisProcessAreWell() async throws {
        try await TestServer.run {
            $0.runsControlLoops = true
        } _: { server in
            let list = try await server.send("GET", Self.path)
            #expect(list["kind"] == "ComponentStatusList")
            #expect(list.headers.first("warning") == #"299 - "v1 ComponentStatus is deprecated in v1.19+""#)
            let names = list["items"]?.array?.compactMap { $0["metadata"]?["name"]?.string }
            #expect(names == ["controller-manager", "scheduler", "etcd-0"])
            for item in list["items"]?.array ?? [] {
                #expect(item["conditions"] == [["type": "Healthy", "status": "True", "message": "ok"]])
            }
            let one = try await server.send("GET", Self.path + "/etcd-0")
            #expect(one["kind"] == "ComponentStatus")
            #expect(one["metadata.name"] == "etcd-0")
            let table = try await server.send(
                "GET",
                Self.path,
                headers: ["accept": "application/json;as=Table;v=v1;g=meta.k8s.io"]
            )
            #expect(table["rows"]?.array?.first?["cells"] == ["controller-manager", "Healthy", "ok", ""])
            let none = try await server.send("GET", Self.path + "/etcd-1")
            #expect(none.status == 404)
            #expect(none["message"] == #"componentstatus "etcd-1" not found"#)
            #expect(try await server.send("DELETE", Self.path + "/etcd-0").status == 405)
        }
    }

    /// Of other processes it is told whether they answer.
    @Test func partsThatDoNotAnswerAreNotWell() async throws {
        try await TestServer.run { server in
            let scheduler = try await server.send("GET", Self.path + "/scheduler")
            #expect(scheduler["conditions.0.status"] == "False")
            let message = scheduler["conditions.0.message"]?.string ?? ""
            #expect(message.hasPrefix(#"Get "https://127.0.0.1:10259/healthz": "#), "\(message)")
        }
    }
}
