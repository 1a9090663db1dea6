import Foundation
import KubernetesClient
import Linux
import Testing

/// The client library's calls that need a running pod.
struct ClientLibraryTests {
    /// Whether `Transcripts/Streams/client-library.txt` has started this process on the machine of its cluster.
    private static let isInCluster = ProcessInfo.processInfo.environment["MARTLET_TEST_INSIDE"] != nil

    @Test(.enabled(if: Self.isInCluster, "a transcript runs it in a cluster"))
    func logsCommandsAndPortsOfAPod() async throws {
        let client = try KubernetesClient()
        let script = "echo served > /dev/shm/page; httpd -p 8080 -h /dev/shm; echo one; echo two; exec sleep 1000"
        let container = CoreV1.Container(name: "web", image: "martlet.local/hello:1", command: ["sh", "-c", script])
        try await client.create(
            CoreV1.Pod(
                metadata: .init(name: "web"),
                spec: .init(containers: [container], terminationGracePeriodSeconds: 0)
            )
        )
        for try await event in client.watch(CoreV1.Pod.self, fieldSelector: "metadata.name=web") {
            if event.object.status.phase == .running { break }
        }
        var lines: [String] = []
        for try await line in try await client.logs(ofPod: "web", follow: true).prefix(2) { lines.append(line) }
        #expect(lines == ["one", "two"])

        let input = String(repeating: "more than any buffer holds\n", count: 50_000)
        let outcome = try await client.exec(["sh", "-c", "cat; echo failed >&2; exit 3"], inPod: "web", input: input)
        let isEchoed = outcome.output == input
        #expect(isEchoed && outcome.error == "failed\n" && outcome.exitCode == 3)
        let missing = await #expect(throws: ClientError.self) { try await client.exec(["missing"], inPod: "web") }
        #expect(missing?.code == .commandFailed)
        await #expect(throws: StatusError.self) { try await client.exec(["true"], inPod: "missing") }

        let pages = try await client.withPortForward(toPod: "web", port: 8080) { port in
            let url = "http://127.0.0.1:\(port)/page"
            return try await Program(path: "/usr/bin/curl").output(["--silent", "--noproxy", "*", url, url])
        }
        #expect(pages == "served\nserved\n")
    }
}
