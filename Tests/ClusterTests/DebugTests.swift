import Testing

/// `kubectl debug`: a container added to a running pod, a copy of a pod, a pod that looks at its node.
@Suite(.serialized)
struct DebugTests {
    @Test(.isolatedMachine) func podsAndNodesAreDebugged() throws {
        let output = try IsolatedMachine.run(ShellScript.text("Debug/pods-and-nodes-are-debugged"))
        let expected = [
            "target": "1\n/bin/busybox sh -c w\n4\nbusybox\nRunning 0\nlook alone",
            "describe": "same",
            "attach": "got typed",
            "refused": """
            existing ephemeral containers "look" may not be changed
            spec.ephemeralContainers[3].targetContainerName: Not found: "none"
            spec.ephemeralContainers: Forbidden: existing ephemeral containers "look" may not be removed
            pod updates may not
            """,
            "copy": "pod/copy condition met\npod extra",
            "node": "/host/etc/hostname",
        ]
        KubectlScript.compare(output, expected)
    }
}
