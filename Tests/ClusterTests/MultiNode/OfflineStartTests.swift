import TestSupport
import Testing

/// A node that starts while no API server answers.
struct OfflineStartTests {
    @Test(.isolatedMachine, .long) func staticPodsRunWithoutTheAPIServer() throws {
        let script = ShellScript.text("MultiNode/static-pods-run-without-the-api-server")
        let expected = ["before": "answers", "offline": "answers", "back": "started\nanswers\nTrue"]
        KubectlScript.compare(try IsolatedMachine.run(ShellScript.localCluster + script), expected)
    }
}
