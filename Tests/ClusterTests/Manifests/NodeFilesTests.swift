import TestSupport
import Testing

/// Manifests and image archives on a running node.
struct NodeFilesTests {
    @Test(.isolatedMachine, .long) func aWorkloadRunsFromFilesAlone() throws {
        let output = try IsolatedMachine.run(ShellScript.text("NodeFiles/a-workload-runs-from-files-alone"))
        KubectlScript.compare(
            output,
            [
                "runs": "pod/shop condition met",
                "status": "broken.tar was not imported\nshop.yaml 2 objects",
                "kubelet": "0",
                "import": "two:1\nthree:1\nimport missing.tar",
                "pruned": "No resources found in default namespace.",
            ]
        )
    }
}
