import Foundation
import TestSupport
import Testing

/// `mctl port-forward`, `cp` and `proxy` beside the real kubectl's.
@Suite(.serialized, .isolatedMachine, .needs("/usr/bin/python3", "/usr/bin/script"))
struct MctlForwardTests {
    private static let start =
        MctlStreamTests.start + ShellScript.text("MctlForward/start")

    private static let cluster = SharedCluster(
        start: Self.start,
        scripts: [Self.forwarding, Self.copying, Self.proxying]
    )

    private static let forwarding = ShellScript.text("MctlForward/forwarding")

    @Test func portsAreForwarded() throws {
        let output = try Self.cluster.output(of: Self.forwarding)
        let lost = """
            status 1
            Forwarding from 127.0.0.1:18080 -> 81
            Forwarding from [::1]:18080 -> 81
            Handling connection for 18080
            """
        #expect(output["pod"] == Self.session([("127.0.0.1", 18080, 8080), ("[::1]", 18080, 8080)]))
        let two = ["127.0.0.1", "[::1]"].flatMap { [($0, 18080, 8080), ($0, 18081, 8080)] }.sorted { $0.1 < $1.1 }
        #expect(output["name"] == Self.session(two), "\(output["name"] ?? "")")
        #expect(output["service"] == Self.session(two), "\(output["service"] ?? "")")
        #expect(output["headless"] == Self.session([("127.0.0.1", 8080, 8080), ("[::1]", 8080, 8080)]))
        let three = [("127.0.0.1", 18080, 8080), ("192.0.2.1", 18080, 8080), ("[::1]", 18080, 8080)]
        #expect(output["address"] == Self.session(three), "\(output["address"] ?? "")")
        #expect(output["chosen"]?.contains("Forwarding from 127.0.0.1:PORT -> 8080") == true, "\(output)")
        #expect(output["taken"]?.contains("Unable to listen on port 18090: Listeners failed") == true, "\(output)")
        #expect(output["refused"] == "1 1 1 1 1 1 1 1 1 1 1 1", "\(output["refused"] ?? "")")
        let halves = ((output["lost"] ?? "") + "\n").components(separatedBy: "status 1")
        #expect(halves.count == 3 && halves.dropFirst().first == halves.last, "\(output["lost"] ?? "")")
        #expect(output["lost"]?.hasPrefix(lost) == true, "\(output["lost"] ?? "")")
    }

    /// What a session shows in which one line was sent through and back.
    private static func session(_ ports: [(host: String, local: Int, remote: Int)]) -> String {
        let lines = ports.map { "Forwarding from \($0.host):\($0.local) -> \($0.remote)" }
        return (lines + ["Handling connection for \(ports[0].local)", "hello", "status 0"]).joined(separator: "\n")
    }

    private static let copying = ShellScript.text(
        "MctlForward/copying",
        variables: ["size_bytes": "\(LongTests.size(300_000, long: 3_000_000))"]
    )

    @Test func filesAreCopied() throws {
        let output = try Self.cluster.output(of: Self.copying)
        let expected = [
            "to": "0 0 0 0 0 1 1 1\n11",
            "from": """
            0 0 0 1 1 1 1 1 0
            m/tree
            m/tree/big
            m/tree/empty
            m/tree/long
            m/tree/sub
            m/tree/sub/deep
            m/tree/sub/deep/text
            m/tree/sub/ä b
            whole
            """,
            "refused": "1 1 1 1 1 1 1 1",
        ]
        KubectlScript.compare(output, expected)
    }

    private static let proxying = ShellScript.text("MctlForward/proxying")

    @Test func requestsAreProxied() throws {
        let output = try Self.cluster.output(of: Self.proxying)
        let expected = [
            "plain": "same", "prefixed": "same", "socket": "Starting to serve on /socket\n700\nok",
            "refused": "1 1",
        ]
        KubectlScript.compare(output, expected)
    }
}
