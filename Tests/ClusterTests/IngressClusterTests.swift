import TestSupport
import Testing

/// Ingresses and Gateways in running clusters, with real clients. Their fields are tried in `Tests/IngressTests`.
struct IngressClusterTests {
    /// The pods of `web` serve HTTP, WebSocket and gRPC (a store of their own), by this machine's programs.
    private static let functions = ShellScript.text("IngressCluster/functions")

    private static let gatewayFunctions = ShellScript.text("IngressCluster/gateway-functions")

    /// A pod's preStop hook waits until HAProxy has no connection to it, as a sleep of some seconds would on most days.
    private static let script = ShellScript.text("IngressCluster/script")

    private func serve(at address: String, flags: String) throws {
        let start = """
            address=\(address); node=\(address.contains(":") ? "[\(address)]" : address); flags='\(flags)'
            [ $node = $address ] || ip route add default via 2001:db8::2
            timeout 100 $M up $F $flags --detach --sample > $D/up 2>&1 || { cat $D/up; exit; }
            k delete deploy/hello --now >/dev/null; k delete pods --all --now >/dev/null

            """
        KubectlScript.compare(
            try IsolatedMachine.run(Self.functions + Self.gatewayFunctions + start + Self.script),
            [
                "idle": "0\ningressclass.networking.k8s.io/martlet",
                "served": "hello\nOK\nhello\n1.1\nhello\n2\nhello\n1", "status": address,
                "problem": "spec.tls[0].secretName: the Secret default/gone does not exist",
                "own address": "404", "gateway": "OK\nAccepted ResolvedRefs",
                "why": "Nothing is wrong with 2 objects.\nno Gateway wep\nAccepted is False\none of its routes",
                "under load": "hello\nhello\nOK\necho\necho",
                "repaired": "hello", "unused": "0", "port taken": "port 80 is taken",
                "reset": "hello\nNothing of the cluster is left.\n0",
            ]
        )
    }

    @Test(
        .isolatedMachine,
        .needs("/usr/bin/etcdctl", "/usr/bin/openssl", "/usr/sbin/haproxy", "/usr/lib/python3/dist-packages/websockets")
    ) func noRequestFailsInARollingUpdateAReloadOrARestart() throws {
        try self.serve(at: "192.0.2.1", flags: "--node-ip 192.0.2.1")
    }

    @Test(
        .isolatedMachine,
        .needs(
            "/usr/bin/etcdctl",
            "/usr/bin/openssl",
            "/usr/sbin/haproxy",
            "/usr/lib/python3/dist-packages/websockets"
        ),
        .long
    ) func theSameHoldsWithIPv6Alone() throws {
        let flags = "--node-ip 2001:db8::1 --pod-cidr fd00:1::/56 --service-cidr fd00:2::/112"
        try self.serve(at: "2001:db8::1", flags: flags)
    }

    @Test(.isolatedMachine, .needs("/usr/sbin/haproxy")) func requestsAreLoggedAndScaleAWorkload() throws {
        KubectlScript.compare(
            try IsolatedMachine.run(ShellScript.text("IngressCluster/requests-are-logged-and-scale-a-workload")),
            [
                "log": "203.0.113.9 /?near 200\n203.0.113.9 /?far 200", "followed": "/?far\n/?later",
                "scaled": "New size: 4", "replaced": "IngressProxyReplaced", "reset": "Nothing of the cluster is left.",
            ]
        )
    }

    @Test(.isolatedMachine, .needs("/usr/sbin/haproxy"))
    func hostsOutliveARestartAndOnlyChosenNodesGetTheKeys() throws {
        let output = try IsolatedMachine.run(
            ShellScript.text("IngressCluster/hosts-outlive-a-restart-and-only-chosen-nodes-get-the-keys")
        )
        KubectlScript.compare(
            output,
            [
                "unsafe label": "may set the label kubernetes.io/hostname on itself,", "not chosen": "no\n0",
                "chosen": "503\nyes\n192.0.2.1", "restarted": "belongs to the namespace owner\nowner.test owner",
                "controller": "yes\nno\nno\nno\nno", "dismissed": "0\nno",
            ]
        )
    }

    @Test(
        .isolatedMachine,
        .needs(
            "/usr/bin/etcdctl",
            "/usr/bin/openssl",
            "/usr/sbin/haproxy",
            "/usr/lib/python3/dist-packages/websockets"
        ),
        .long
    ) func workersServeAndReadOnlyTheTable() throws {
        let output = try IsolatedMachine.run(ShellScript.text("IngressCluster/workers-serve-and-read-only-the-table"))
        KubectlScript.compare(
            output,
            [
                "served": "200\n200", "status": "172.30.0.11 172.30.0.12", "leader": "node-1",
                "rights": "yes\nno\nno\nno",
            ]
        )
    }
}
