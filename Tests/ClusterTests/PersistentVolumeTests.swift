import Testing

/// Volumes that outlive pods.
@Suite(.serialized)
struct PersistentVolumeTests {
    @Test(.isolatedMachine) func dataOutlivesThePodOfAStatefulSet() throws {
        let output = try IsolatedMachine.run(
            ShellScript.text("PersistentVolume/data-outlives-the-pod-of-a-stateful-set")
        )
        #expect(output["log"] == "started\nstarted", "\(output)")
        #expect(output["claims"] == "data-db-0 Bound disk-0 1Gi RWO local", "\(output)")
        #expect(output["volumes"] == "disk-0 1Gi RWO Retain Bound default/data-db-0 local", "\(output)")
        #expect(output["released"] == "Released", "\(output)")
    }
}
