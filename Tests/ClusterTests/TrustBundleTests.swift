import Testing

/// ClusterTrustBundles from the publisher to a pod's files.
struct TrustBundleTests {
    @Test(.isolatedMachine) func aPodMountsTheAPIServersAuthority() throws {
        let output = try IsolatedMachine.run(ShellScript.text("TrustBundle/a-pod-mounts-the-api-servers-authority"))
        #expect(output["found"] == "same\nempty", "\(output)")
        #expect(output["missing"] == #"clustertrustbundle.certificates.k8s.io "absent" not found"#, "\(output)")
    }
}
