import Testing

/// What a fresh `martlet up` guards without being told to, on a machine that has no network at all.
struct GuardedClusterTests {
    @Test(.isolatedMachine) func freshClusterIsGuarded() throws {
        let output = try IsolatedMachine.run(ShellScript.text("GuardedCluster/fresh-cluster-is-guarded"))
        #expect(output["up"]?.hasSuffix("status 0") == true, "\(output)")
        #expect(output["places"] == "10.244.0.1\n10.244.0.1")
        #expect(output["pod"] == "10.96.0.1")
        let refusal =
            #"subsets[0].addresses[0].ip: Invalid value: "$": may not be in the "#
            + "loopback range (127.0.0.0/8, ::1/128)"
        #expect(
            output["proxy"]
                == (["ok"] + ["127.0.0.1", "::ffff:127.0.0.1"].map { refusal.replacing("$", with: $0) })
                .joined(separator: "\n")
        )
        // The node sends the server to itself, where its certificate for kubelets opens nothing.
        #expect(output["node"] == "403")
        #expect(
            output["external"]?.hasSuffix(
                #"services "x" is forbidden: Use of external IPs is denied by admission control"#
            ) == true,
            "\(output["external"] ?? "")"
        )
        #expect(output["rules"] == "0")
        #expect(output["redirect"] == "302 http://127.0.0.1:10248/healthz")
        #expect(output["audit"] == "700 root\n600 root\n0\n0\n0\n0")
    }
}
