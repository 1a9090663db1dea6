import TestSupport
import Testing

/// Wake on request in running clusters.
struct WakeTests {
    private static let functions = ShellScript.text("Wake/functions")

    @Test(.isolatedMachine, .needs("/usr/sbin/haproxy"))
    func theFirstRequestWakesAWorkloadAndIsAnswered() throws {
        KubectlScript.compare(
            try IsolatedMachine.run(Self.functions + ShellScript.text("Wake/one-node")),
            [
                "unused": "0", "node port": "0\nhello", "ingress": "hello", "status": "default/deployment/web",
                "why": "it sleeps\ntold", "opted out": "0\nhello",
            ]
        )
    }

    @Test(.isolatedMachine, .needs("/usr/sbin/haproxy"), .long)
    func aWorkerWakesItBesideAPolicyAndAnAutoscaler() throws {
        let functions = Self.functions + ShellScript.localCluster + ShellScript.text("IngressCluster/gateway-functions")
        KubectlScript.compare(
            try IsolatedMachine.run(functions + ShellScript.text("Wake/two-nodes")),
            [
                "pod": "1", "open connection": "hello", "autoscaler": "2", "ingress": "hello\n2",
                "steady requests": "hello\n0", "gateway": "hello", "denied": "28", "restarted": "0\n1",
            ]
        )
    }
}
