import Testing

/// Feature gates in a whole cluster, with user namespaces, image volumes and in-place resize.
@Suite(.serialized)
struct FeatureGateTests {
    @Test(.isolatedMachine) func podsUseWhatIsSwitchedOn() throws {
        let output = try IsolatedMachine.run(ShellScript.text("FeatureGate/pods-use-what-is-switched-on"))
        #expect(output["users"] == "0\n0 65536\nwritten", "\(output)")
        #expect(output["image"] == "same\nRead-only file system", "\(output)")
        #expect(output["resize"]?.hasPrefix("pod/p patched\n400m \n0\n") == true, "\(output)")
        let groups = Set(output["resize"]?.split(whereSeparator: \.isWhitespace).map(String.init) ?? [])
        #expect(groups.isSuperset(of: ["40000", "\(96 << 20)"]), "\(output)")
        #expect(!groups.contains("20000") && !groups.contains("\(64 << 20)"), "\(output)")
        let refusals = "cannot decrease memory limits\n150m \nresource limits cannot be removed"
        #expect(output["refused"] == refusals, "\(output)")
        #expect(output["role"] == "control-plane", "\(output)")
        #expect(output["api"] == "pods/resize", "\(output)")
    }

    @Test(.isolatedMachine) func whatIsUnknownIsRefused() throws {
        let output = try IsolatedMachine.run("echo '== up'; $M up $F --detach --feature-gates=Flying=true; echo $?")
        #expect(output["up"]?.contains("--feature-gates: unrecognized feature gate: Flying") == true, "\(output)")
        #expect(output["up"]?.hasSuffix("\n0") == false, "\(output)")
    }
}
