import Testing

/// What a pod sees of the cluster: names, services, its token.
@Suite(.serialized)
struct DNSAndServicesTests {
    @Test(.isolatedMachine) func theCorefileIsFollowedAndItsFaultsAreEvents() throws {
        let output = try IsolatedMachine.run(
            ShellScript.text("DNSAndServices/the-corefile-is-followed-and-its-faults-are-events")
        )
        KubectlScript.compare(
            output,
            [
                "followed": "192.0.2.80\nline 5: autopath is not supported", "metrics": "1",
                "broken": "line 1: { is never closed; the former settings stay\n192.0.2.80", "deleted": "10.96.0.1",
            ]
        )
    }

    @Test(.isolatedMachine) func podsReachServicesByNameAlsoAfterAllWasTakenDown() throws {
        let output = try IsolatedMachine.run(
            ShellScript.text("DNSAndServices/pods-reach-services-by-name-also-after-all-was-taken-down")
        )
        #expect(output["back"] == "1\n1\nsame pods", "\(output["back"] ?? "")")
        #expect(
            output["client"] == "addresses 3\nreplicas 3\nNXDOMAIN\nca.crt\nnamespace\ntoken",
            "\(output)"
        )
    }
}
