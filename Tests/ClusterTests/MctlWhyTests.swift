import Testing

/// `mctl why`, `tree`, merged logs and completion, on a cluster in which much is broken.
struct MctlWhyTests {
    private static let scripts = ["faults", "connections", "extras"].map { ShellScript.text("MctlWhy/" + $0) }
    private static let cluster = SharedCluster(
        start: "timeout 100 $M up $F --detach --sample >/dev/null\n" + ShellScript.text("MctlWhy/start"),
        scripts: Self.scripts
    )

    @Test(.isolatedMachine) func eachFaultHasItsCauseAndNoOther() throws {
        KubectlScript.compare(
            try Self.cluster.output(of: Self.scripts[0]),
            [
                "wrong causes": "",
                "healthy": "Nothing is wrong with 2 objects.\n0",
                "autoscaler": "horizontalpodautoscaler/lost: its condition AbleToScale is False",
                "devices": "NoFreeDevices",
                "room": """
                request of 9k cpu
                Fix: mctl -n default set resources deployment/large --requests=cpu=AMOUNT
                request of 9k cpu
                Fix: mctl -n default edit deployment/shared
                """,
                "lost driver": "  > FailedPrepareDynamicResources\n  > FailedKillPod",
                "former warning": "Nothing is wrong with ingress/late.",
                "foreign class": "ingress/old: its class old belongs to a.io/b, which has given it no address",
                "chain": """
                ingress/chain: a backend does not answer
                  └ service/typo: no pod has the labels of its selector, app=helo (did you mean app=hello?)
                    Fix: mctl -n default set selector service/typo KEY=VALUE
                2
                """,
                "without rights": "error: could not read nodes (forbidden)",
                "not mended": "",
            ]
        )
    }

    @Test(.isolatedMachine) func verdictsOnConnectionsAreThoseOfTheNetwork() throws {
        KubectlScript.compare(
            try Self.cluster.output(of: Self.scripts[1]),
            [
                "names": "passes\nNameUnknown\nNameUnknown\nServicePortMissing\nNobodyListens",
                "policies": "PolicyDenies\npasses\nDNSBlocked\nPolicyDenies\npasses",
                "ingress under a policy": "1\n0",
            ]
        )
    }

    @Test(.isolatedMachine) func treesLogsAndCompletionsFollowTheCluster() throws {
        KubectlScript.compare(
            try Self.cluster.output(of: Self.scripts[2]),
            [
                "tree": "deployment.apps/hello\n└─ replicaset.apps/hello\n   └─ pod/hello",
                "logs": "[pod/z/z] first\n[pod/a/a] second\n[pod/new/new] third",
                "completion": "rollout\n--watch-only\nhello\nsvc/hello\nkube-public",
                "in a pod": "system:serviceaccount:default:default",
            ]
        )
    }
}
