import APIServer
import Documents
import Foundation
import Identity
import KubernetesAPI
import Logging
import TestSupport
import Testing
import Transport

/// Every kubectl of this machine does what it does on any cluster: what needs no node and no controller.
/// `make test` has `KubectlTests`, and the transcripts in Tests/ClusterTests/Transcripts/Kubectl.
@Suite(.serialized)
struct KubectlVersionTests {
    private static let sessions = KubectlSession.read(KubectlSessions.writing + "\n" + KubectlSessions.reading)

    @Test(.long, .needs(TestTools.debianKubectl)) func debiansDoesItsWork() async throws {
        let program = KubectlProgram(path: TestTools.debianKubectl)
        try await Self.run(program, try #require(try await program.minor()))
    }

    @Test(.long, .needs(TestTools.kubectl)) func everyVersionOnThisMachineDoesItsWork() async throws {
        let programs = try await KubectlProgram.byMinor()
        try #require(!programs.isEmpty)
        for (minor, program) in programs { try await Self.run(program, minor) }
    }

    private static func run(_ program: KubectlProgram, _ minor: Int) async throws {
        let folder = FileManager.default.temporaryDirectory.appending(path: "martlet-files-\(UUID().uuidString)")
        defer { try? FileManager.default.removeItem(at: folder) }
        // For `create token`.
        let key = try await ServiceAccountKey()
        try await TestServer.run {
            $0.serviceAccountKey = key
        } _: { server in
            try KubectlFiles.write(to: folder, server.authority)
            try await Kubectl.run(server, path: program.path) { kubectl in
                let count = try await withThrowingTaskGroup(of: Int.self) { group in
                    for session in Self.sessions {
                        group.addTask {
                            try await session.run(kubectl, minor: minor, files: folder.path, server)
                        }
                    }
                    return try await group.reduce(0, +)
                }
                #expect(count >= 140)
                try await Self.watch(kubectl)
                try await Self.proxy(kubectl)
            }
        }
    }

    /// Events come as they happen, and deletion is waited for.
    private static func watch(_ kubectl: Kubectl) async throws {
        let watch = try kubectl.start("get configmaps -l pick=me --watch -o json")
        let waiting: RunningProgram
        do {
            defer { watch.stop() }
            #expect(try await kubectl("create configmap late --from-literal=a=b") == "configmap/late created\n")
            #expect(try await kubectl("label configmap late pick=me") == "configmap/late labeled\n")
            try await eventually { watch.output.contains("\"a\": \"b\"") }
            // It tells of its requests: what is gone before it was seen is an error, not a deletion.
            waiting = try kubectl.start("wait --for=delete configmap/late --timeout=20s -v=6")
        }
        try await eventually { waiting.output.contains(/configmaps\/late.*200 OK/) }
        _ = try await kubectl("delete configmap late")
        try await eventually { !waiting.isRunning }
        #expect(waiting.output.hasSuffix("configmap/late condition met\n"), "\(waiting.output)")
    }

    private static func proxy(_ kubectl: Kubectl) async throws {
        let proxy = try kubectl.start("proxy --port=0")
        defer { proxy.stop() }
        try await eventually { proxy.output.contains("Starting to serve on 127.0.0.1:") }
        let port = try #require(proxy.output.firstMatch(of: /127\.0\.0\.1:([0-9]+)/).flatMap { Int($0.1) })
        var options = HTTPClientOptions()
        options.version = .http1
        let client = try HTTPClient(
            endpoint: .tcp(host: "127.0.0.1", port: port),
            tls: nil,
            options: options,
            logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
        )
        let answer = try await TestServer.send(client, "GET", "/api/v1/namespaces/default")
        #expect(answer["metadata.name"] == "default")
        await client.shutdown()
    }
}
