import Testing

/// A whole cluster through its life: up, up again, killed, up again, reset.
@Suite(.serialized)
struct ClusterLifeTests {
    @Test(.isolatedMachine) func sampleRunsAndResetLeavesNoTrace() throws {
        let output = try IsolatedMachine.run(
            ShellScript.text("ClusterLife/sample-runs-and-reset-leaves-no-trace")
        )
        let up = output["up"] ?? ""
        #expect(up.contains("curl http://192.0.2.1:30080"), "\(output)")
        #expect(up.hasSuffix("status 0"), "\(output)")
        // Neither busy programs nor greedy ones come before the cluster.
        #expect(output["process"] == "weighed\nprotected")
        let again = output["again"] ?? ""
        #expect(again.contains("nothing to do"))
        #expect(again.hasSuffix("status 0"))
        #expect(output["host port"] == "pod/port created\npod/port condition met\nport")
        // Containers and rules outlive the process.
        #expect(output["kill"] == "3")
        let adopt = output["adopt"] ?? ""
        #expect(adopt.hasSuffix("status 0"), "\(adopt)")
        // The same three pods, not three new ones.
        #expect(!Self.answers(up).isEmpty)
        #expect(Self.answers(adopt) == Self.answers(up))
        // Components have the rights of Kubernetes' roles, and find them to be enough.
        #expect(output["refused"] == "0", "\(output["refused"] ?? "")")
        #expect(output["reset"]?.hasSuffix("status 0") == true, "\(output["reset"] ?? "")")
        #expect(output["traces"] == "none", "\(output["traces"] ?? "")")
    }

    private static func answers(_ text: String) -> [Substring] {
        text.split(separator: "\n").filter { $0.contains("curl") }.flatMap { $0.split(separator: "→").dropFirst() }
    }
}
