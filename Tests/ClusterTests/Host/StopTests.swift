import Testing

/// `martlet stop`, with a `martlet` that lies alone and brings its shim.
struct StopTests {
    @Test(.isolatedMachine) func podsOutliveTheControlPlaneUnlessAllAreStopped() throws {
        let output = try IsolatedMachine.run(
            ShellScript.text("Stop/pods-outlive-the-control-plane-unless-all-are-stopped")
        )
        #expect(output["mctl"] == "pod/polite", "\(output[""] ?? "")")
        #expect(output["stop"] == "pods\ngone")
        #expect(output["all"] == "Stopped. `martlet up` starts the cluster and its pods again.")
        #expect(output["up"] == "back\n7")
    }
}
