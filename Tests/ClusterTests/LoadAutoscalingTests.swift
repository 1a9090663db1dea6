import TestSupport
import Testing

/// The autoscaler of the public introductions, on a real load.
struct LoadAutoscalingTests {
    @Test(.isolatedMachine, .long) func replicasFollowTheCPU() throws {
        let output = try IsolatedMachine.run(
            KubectlScript.start + ShellScript.text("LoadAutoscaling/replicas-follow-the-cpu")
        )
        let events = """
            New size: 2; reason: Current number of replicas below Spec.MinReplicas
            New size: 2; reason: All metrics below target
            """
        KubectlScript.compare(output, ["scaled": "2\n5\n2\n\(events)"])
    }

    /// Pods that count their requests, and tell of a queue whose length is in `/tmp/queue`.
    private static let instrumented = ShellScript.text("LoadAutoscaling/instrumented")

    @Test(.isolatedMachine) func replicasFollowWhatPodsExpose() throws {
        let output = try IsolatedMachine.run(
            Self.instrumented + ShellScript.text("LoadAutoscaling/replicas-follow-what-pods-expose")
        )
        let expected = [
            "served": """
            "value":"0"
            Error from server (NotFound): the server could not find the metric nothing for pods (3 pods: not \
            running, or without the annotation prometheus.io/scrape and a port; 1 pod: no such series)
            Forbidden
            """,
            "to zero and back": "0\n2",
            "requests": "New size: 3; reason: pods metric http_requests_per_second above target",
            "replaced": "Error from server (NotFound): the server could not find the requested resource",
        ]
        KubectlScript.compare(output, expected)
    }
}
