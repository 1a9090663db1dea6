import TestSupport
import Testing

/// `mctl debug` beside `kubectl debug`: the same pods and containers, words and errors.
@Suite(.serialized)
struct MctlDebugTests {
    private static let profiles = LongTests.cases([
        "netadmin", "legacy", "general", "baseline", "restricted", "sysadmin",
    ])

    @Test(.isolatedMachine, .needs("/usr/bin/python3", "/usr/bin/script")) func theSameIsMade() throws {
        let output = try IsolatedMachine.run(
            MctlStreamTests.start
                + ShellScript.text(
                    "MctlDebug/the-same-is-made",
                    variables: ["profiles": Self.profiles.joined(separator: " ")]
                )
        )
        #expect(
            output["copies"] == """
                Error from server (NotFound): pods "k-change" not found
                Error from server (NotFound): pods "m-change" not found
                """,
            "\(output["copies"] ?? "")"
        )
        let count = Self.profiles.count
        #expect(
            output["ephemeral"] == "\(2 * count + 2) containers, \(count + 1) pairs",
            "\(output["ephemeral"] ?? "")"
        )
        #expect(output["node"] == "\(2 * count) pods, \(count) pairs", "\(output["node"] ?? "")")
        let attached = "got typed\nstatus 0\nslow typed\nstatus 0"
        #expect(output["attached"] == "\(attached)\n\(attached)", "\(output["attached"] ?? "")")
        let all = Array(repeating: "1", count: 18).joined(separator: " ")
        #expect(output["refused"] == all, "\(output["refused"] ?? "")")
    }
}
