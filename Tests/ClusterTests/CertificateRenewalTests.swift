import Testing

/// A cluster whose certificates hold for seconds instead of a year.
struct CertificateRenewalTests {
    /// A watch and a stream from a pod that were opened with the first certificate outlive it, while every new client,
    /// the controllers, and the API server as a client of the kubelet go by certificates that did not exist then.
    @Test(.isolatedMachine) func nobodyNoticesARenewal() throws {
        let output = try IsolatedMachine.run(ShellScript.text("CertificateRenewal/nobody-notices-a-renewal"))
        #expect(output["up"] == "status 0")
        #expect(output["refused"] == "", "\(output)")
        #expect(output["watch"] == "1\n2\n3", "\(output)")
        #expect(output["stream"] == "x", "\(output)")
        #expect(output["log"] == "", "\(output)")
        #expect((Int(output["renewed"] ?? "") ?? 0) >= 2, "\(output)")
    }
}
