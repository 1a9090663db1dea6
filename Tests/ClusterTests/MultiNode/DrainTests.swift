import TestSupport
import Testing

/// `kubectl drain` on a cluster of `martlet up --nodes`.
struct DrainTests {
    /// Four pods on one node need two seconds each to become ready, and three of them must be so at any time.
    @Test(.isolatedMachine, .long) func drainEndsWithinTheBudget() throws {
        let output = try IsolatedMachine.run(ShellScript.text("Drain/drain-ends-within-the-budget"))
        let expected = [
            "drain": "node/node-2 drained\nCannot evict pod as it would violate the pod's disruption budget",
            "pods": "node-1 node-1 node-1 node-1",
            "fewest healthy": "3",
        ]
        KubectlScript.compare(output, expected)
    }
}
