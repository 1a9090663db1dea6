import Foundation
import TestSupport
import Testing

/// Dynamic resource allocation in a whole cluster, with the manifests and the example driver of the guide.
struct DeviceClaimTests {
    private static let guide = URL(filePath: #filePath).deletingLastPathComponent().path + "/../../Sources/Guide.docc"

    @Test(.isolatedMachine, .needs(TestTools.python)) func aClaimIsMadeAllocatedAndGivenBack() throws {
        let variables = ["PYTHON": TestTools.python, "GUIDE": Self.guide]
        let script = ShellScript.text("DeviceClaim/a-claim-is-made-allocated-and-given-back", variables: variables)
        let node = [
            "resourceslice.resource.k8s.io/own created", "can only create ResourceSlice with the same",
            "no relationship found", "resourceslice.resource.k8s.io/own",
        ]
        let expected = [
            "claim": "large\ndisk/large",
            "extended": "small\n1 cannot allocate all claims",
            "health": "claim:work/disk Healthy\nUnhealthy marked as broken",
            "pod resources": "directory=large\ndirectory=small",
            "node": node.joined(separator: "\n"),
            "taint": "1 pod would be evicted\nplain waiting\n/scratch/large",
            "namespace": "No resources found",
        ]
        KubectlScript.compare(try IsolatedMachine.run(script), expected)
    }
}
