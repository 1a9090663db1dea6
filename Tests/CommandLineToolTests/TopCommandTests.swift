import ArgumentParser
import Documents
import KubernetesClient
import Testing

@testable import ClientSession
@testable import CommandLineTool

/// The requests of `top`. `TopTests` of the API server compares its tables with kubectl's.
struct TopCommandTests {
    /// A server with the metrics of the pods `a` and `b` in one version. Only `b` is on the node `n`.
    private func server(version: String) -> FakeServer {
        FakeServer { request in
            func pod(_ name: JSONValue) -> JSONValue { ["metadata": ["name": name, "namespace": "default"]] }
            if request.resource.group.isEmpty {
                let isSelected = request.query.contains { $0.value == "spec.nodeName=n" }
                return ["apiVersion": "v1", "kind": "PodList", "items": isSelected ? [pod("b")] : []]
            }
            guard request.resource.version == version else {
                return ["apiVersion": "v1", "kind": "Status", "status": "Failure", "reason": "NotFound", "code": 404]
            }
            var items = [pod("a"), pod("b")]
            items[1][at: "containers"] = [["name": "c", "usage": ["cpu": "5m", "memory": "2Mi"]]]
            return [
                "apiVersion": .string("metrics.k8s.io/\(version)"), "kind": "PodMetricsList", "items": .array(items),
            ]
        }
    }

    private func top(_ server: FakeServer, _ arguments: String...) async throws -> [Substring] {
        try await TopPodCommand.parse(["--no-headers"] + arguments).run(server.session)
        return server.output.split(whereSeparator: \.isWhitespace)
    }

    @Test(arguments: ["v1", "v1beta1"])
    func eitherVersionOfTheMetricsIsRead(version: String) async throws {
        #expect(try await self.top(self.server(version: version)) == ["a", "0m", "0Mi", "b", "5m", "2Mi"])
    }

    @Test func aServerWithNeitherVersionHasNoMetrics() async {
        let error = await #expect(throws: CommandError.self) { try await self.top(self.server(version: "v2")) }
        #expect(error?.message == "Metrics API not available")
    }

    @Test func aFieldSelectorIsAboutThePods() async throws {
        #expect(
            try await self.top(self.server(version: "v1"), "--field-selector=spec.nodeName=n") == ["b", "5m", "2Mi"]
        )
    }
}
