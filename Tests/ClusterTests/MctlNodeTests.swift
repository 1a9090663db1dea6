import Testing

/// `mctl cordon`, `drain`, `autoscale` and `version`.
struct MctlNodeTests {
    @Test(.isolatedMachine) func aNodeIsDrainedWithinItsBudgets() throws {
        let output = try IsolatedMachine.run(
            KubectlScript.start + ShellScript.text("MctlNode/a-node-is-drained-within-its-budgets")
        )
        KubectlScript.compare(
            output,
            [
                "version": "Client Version: v1.36\nServer Version: v1.36\n1",
                "autoscale": """
                horizontalpodautoscaler.autoscaling/web autoscaled
                error: cannot autoscale a Node: it has no scale subresource
                Deployment 3 70
                """,
                "refused": """
                node/NODE cordoned
                error: unable to drain node "NODE":
                cannot delete Pods that declare no controller (use --force to override): default/lone
                """,
                "budget": "error: unable to drain node \"NODE\": global timeout reached: 1s",
                "drained": """
                Warning: deleting Pods that declare no controller: default/lone
                evicting pod default/lone
                evicting pod default/web-POD
                node/NODE already cordoned
                node/NODE drained
                pod/lone evicted
                pod/web-POD evicted
                """,
                "uncordoned": "node/NODE uncordoned\nnode/NODE already uncordoned\nnode/NODE cordoned",
            ]
        )
    }
}
