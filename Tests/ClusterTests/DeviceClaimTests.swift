import Testing

/// Dynamic resource allocation in a whole cluster, up to the driver, for which `ClaimManagerTests` stand.
struct DeviceClaimTests {
    @Test(.isolatedMachine) func aClaimIsMadeAllocatedAndGivenBack() throws {
        let output = try IsolatedMachine.run(ShellScript.text("DeviceClaim/a-claim-is-made-allocated-and-given-back"))
        let first = ["plugin name d.io not found", "1 cannot allocate all claims", "a-gpu- allocated,reserved"]
        #expect(output["first"] == (first + ["b-gpu- pending"]).joined(separator: "\n"), "\(output)")
        let node = [
            "resourceslice.resource.k8s.io/own created", "can only create ResourceSlice with the same",
            "no relationship found", "resourceslice.resource.k8s.io/own",
        ]
        #expect(output["node"] == node.joined(separator: "\n"), "\(output)")
        #expect(output["second"] == "b-gpu- allocated,reserved", "\(output)")
        #expect(output["namespace"] == "No resources found", "\(output)")
    }
}
