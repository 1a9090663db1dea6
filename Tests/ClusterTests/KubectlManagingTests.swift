import Testing

/// kubectl's ways to run workloads and to take nodes out of service.
@Suite(.serialized)
struct KubectlManagingTests {
    @Test(.isolatedMachine) func nodesAndWorkloadsAreManaged() throws {
        let output = try IsolatedMachine.run(
            KubectlScript.start + ShellScript.text("KubectlManaging/nodes-and-workloads-are-managed")
        )
        let expected = [
            "taint": """
            node/NODE tainted
            error: node NODE already has key taint(s) with same effect(s) and --overwrite is false
            node/NODE modified
            node/NODE untainted
            """,
            "drain": """
            node/NODE cordoned
            node/NODE already cordoned
            Ready,SchedulingDisabled
            node/NODE uncordoned
            2
            0/1   Pending
            node/NODE uncordoned
            deployment "web" successfully rolled out
            """,
            "scale": """
            error: Expected replicas to be 5, was 1
            deployment.apps/web scaled
            deployment "web" successfully rolled out
            """,
            "set": """
            deployment.apps/web resource requirements updated
            deployment.apps/web env updated
            A=b
            deployment.apps/web image updated
            deployment.apps/web serviceaccount updated
            """,
            "rollout": """
            deployment.apps/web paused
            error: deployments.apps "web" is already paused
            deployment.apps/web resumed
            deployment.apps/web rolled back
            deployment "web" successfully rolled out
            deployment.apps/web restarted
            deployment "web" successfully rolled out
            7         <none>
            """,
            "expose": """
            service/web exposed
            web
            service/one created
            pod/one created
            pod/dry
            horizontalpodautoscaler.autoscaling/web autoscaled
            web   Deployment/web   cpu: <unknown>/50%   1     3
            """,
            "create": """
            job.batch/now created
            cronjob.batch/seldom created
            job.batch/again created
            job.batch/now condition met
            job.batch/again condition met
            resourcequota/few created
            role.rbac.authorization.k8s.io/r created
            rolebinding.rbac.authorization.k8s.io/r created
            rolebinding.rbac.authorization.k8s.io/r subjects updated
            yes
            ingress.networking.k8s.io/in created
            priorityclass.scheduling.k8s.io/high created
            poddisruptionbudget.policy/calm created
            service/away created
            secret/key created
            """,
            "delete": """
            deployment.apps "web" deleted from default namespace
            pod "one" force deleted from default namespace
            job.batch "again" deleted from default namespace
            job.batch "now" deleted from default namespace
            No resources found
            1
            """,
        ]
        KubectlScript.compare(output, expected)
    }
}
