import TestSupport
import Testing

/// Clusters that are started from a configuration file.
struct ConfiguredClusterTests {
    private static let functions = ShellScript.text("ConfiguredCluster/functions")

    /// One CA and one certificate for 192.0.2.1 serve etcd, its clients and the identity provider.
    private static let peers = ShellScript.text("ConfiguredCluster/peers")

    /// An OIDC provider at port 9443, and in `$token` its word for ada.
    private static let provider = ShellScript.text("ConfiguredCluster/provider")

    @Test(.isolatedMachine) func whatWasSetStaysSetUntilItIsChanged() throws {
        let output = try IsolatedMachine.run(
            Self.functions + ShellScript.text("ConfiguredCluster/what-was-set-stays-set-until-it-is-changed")
        )
        KubectlScript.compare(
            output,
            [
                "file": "a 50 slow\nThe range of valid ports is 20000-20001",
                "running": """
                  --apiserver-cert-extra-sans is not set, not cluster.example
                  --node-labels is zone=a, not zone=b
                """,
                "changed": "b 60\nsvc.corp.example\ncluster.example",
                "show": """
                  maxPods: 60  # saved
                  dnsDomain: "corp.example"  # saved
                  labels: {"zone":"b"}  # /config.yaml
                # kubelet.maxPods is 60 from an earlier command, not what /config.yaml.d/pods.yaml says; \
                `martlet config unset kubelet.maxPods` goes back to that.
                """,
                "unset": """
                Forgot kubelet.maxPods. That takes effect at the next start.
                  maxPods: 50  # /config.yaml.d/pods.yaml
                No flag has set that: node.labels comes from the configuration file, so remove it there.
                  --kubelet-arg=max-pods is 60, not 50
                """,
                "upgrade": "nothing was changed",
                "moved": "Error: the node's data are in /data, and there are none in /other",
                "invalid": """
                Error: the cluster on this machine was made with --service-cidr 10.96.0.0/12
                --service-cidr is networking.serviceCIDRs in /new.yaml.
                """,
                "earlier version": #"  dnsDomain: "corp.example""#,
                "other keys": "which /keys.yaml does not have",
            ]
        )
    }

    @Test(.isolatedMachine) func anExternalEtcdBelongsToOneCluster() throws {
        let output = try IsolatedMachine.run(
            Self.functions + Self.peers + ShellScript.text("ConfiguredCluster/an-external-etcd-belongs-to-one-cluster")
        )
        KubectlScript.compare(
            output,
            [
                "stored": "/registry/configmaps/default/kept", "no network": "False", "backup": "saved",
                "status": "etcd at https://192.0.2.1:9 is not healthy", "replaced": "noticed",
                "without": "has its objects in an external etcd", "another": "holds another cluster",
                "reset": "The cluster's objects stay in the etcd at https://192.0.2.1:9, https://192.0.2.1:31379.",
                "restored": """
                The backup is of an external etcd. The restored cluster has the built-in store instead.
                configmap/kept
                """,
            ]
        )
    }

    @Test(.isolatedMachine, .needs(TestTools.python)) func aKMSPluginAndAnAuthorizationWebhookComeFromTheFile() throws {
        let output = try IsolatedMachine.run(
            "PYTHON=\(TestTools.python)\n" + Self.functions + Self.peers
                + ShellScript.text("ConfiguredCluster/a-kms-plugin-and-an-authorization-webhook-come-from-the-file")
        )
        KubectlScript.compare(output, ["stored": "k8s:enc:kms:v2:vault:", "restart": "secret/kept\nno"])
    }

    @Test(.isolatedMachine) func theServedDashboardSignsInByOIDC() throws {
        let output = try IsolatedMachine.run(
            Self.functions + Self.peers + Self.provider
                + ShellScript.text("ConfiguredCluster/the-served-dashboard-signs-in-by-oidc")
        )
        KubectlScript.compare(
            output,
            [
                "wrong settings":
                    "the settings in dashboard.oidc need dashboard.enabled\n--history-max-bytes 5 is not between 1 MiB",
                "status": "https://192.0.2.1:6443/dashboard/", "user": "oidc:ada", "without rights": "403\n400",
                "with rights":
                    "service/typo SelectorMatchesNothing mctl -n default set selector service/typo KEY=VALUE",
                "forged": "the sign-in took too long\nthe identity provider refused the sign-in: invalid_grant\n401",
            ]
        )
    }

    @Test(.isolatedMachine, .long) func twoControlPlanesShareAFileAndAnEtcdAcrossAReboot() throws {
        let output = try IsolatedMachine.run(
            Self.functions + Self.peers + Self.provider
                + ShellScript.text("ConfiguredCluster/two-control-planes-share-a-file-and-an-etcd-across-a-reboot")
        )
        let state = "a 200 slow\na 200 slow\ntrue\ntrue\noidc:ada\noidc:ada"
        KubectlScript.compare(output, ["first": state, "reboot": state, "failures": "configmap/kept", "leave": "1"])
        #expect(output["forgotten"] == "a cluster of --nodes 2")
    }

    @Test(.isolatedMachine) func containerdRunsThePodsUntilTheReset() throws {
        let output = try IsolatedMachine.run(
            Self.functions + ShellScript.text("ConfiguredCluster/containerd-runs-the-pods-until-the-reset")
        )
        KubectlScript.compare(
            output,
            [
                "missing": "there is no socket", "pod": "pod/web condition met\ncontainerd\nreached",
                "reset": "Nothing of the cluster is left.",
            ]
        )
    }
}
