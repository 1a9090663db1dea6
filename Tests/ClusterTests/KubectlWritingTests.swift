import Testing

/// kubectl's ways to write objects, and to wait for what comes of them.
@Suite(.serialized)
struct KubectlWritingTests {
    @Test(.isolatedMachine) func objectsAreWritten() throws {
        let output = try IsolatedMachine.run(
            KubectlScript.start + ShellScript.text("KubectlWriting/objects-are-written")
        )
        let expected = [
            "diff": "status 0\n-  replicas: 1\n+  replicas: 2\n1",
            "replace": """
            deployment.apps "web" deleted from default namespace
            deployment.apps/web replaced
            another uid
            deployment.apps/web replaced
            """,
            "patch": """
            deployment.apps/web patched
            deployment.apps/web patched (no change)
            deployment.apps/web patched
            The request is invalid: the server rejected our request due to an error in our request
            deployment.apps/web patched
            martlet.local/hello:1 [{"name":"A","value":"b"}]
            scale.autoscaling/web patched
            deployment.apps/web patched
            3 2
            Scale 2 app=web
            """,
            "watch": """
            deployment.apps/web condition met
            deployment.apps/web condition met
            error: timed out waiting for the condition on deployments/web
            configmap/late created
            configmap/late labeled
            configmap "late" deleted from default namespace
                    "a": "b"
                "kind": "ConfigMap",
            ADDED      late
            DELETED    late
            """,
            "label": """
            deployment.apps/web labeled
            error: 'tier' already has a value (front), and --overwrite is false
            deployment.apps/web labeled
            deployment.apps/web unlabeled
            The Deployment "web" is invalid: metadata.labels: Invalid va
            deployment.apps/web annotated
            deployment.apps/web annotated
            note=two
            deployment.apps/web annotated
            """,
            "edit": """
            deployment.apps/web edited
            Edit cancelled, no changes made.
            error: deployments.apps "web" is invalid
            A copy of your changes has been stored to "FILE"
            error: Edit cancelled, no valid changes were saved.
            """,
            "kustomize": """
              name: x-web
                    name: c
            deployment.apps/x-web created
            deployment.apps "x-web" deleted from default namespace
            """,
            "certificate": """
            certificatesigningrequest.certificates.k8s.io/bob created
            certificatesigningrequest.certificates.k8s.io/eve created
            bob AGE kubernetes.io/kube-apiserver-client   kubernetes-admin   <none>   Pending
            eve AGE kubernetes.io/kube-apiserver-client   kubernetes-admin   <none>   Pending
            certificatesigningrequest.certificates.k8s.io/bob approved
            certificatesigningrequest.certificates.k8s.io/eve denied
            Username bob
            Groups [dev system:authenticated]
            bob AGE kubernetes.io/kube-apiserver-client   kubernetes-admin   <none>   Approved,Issued
            eve AGE kubernetes.io/kube-apiserver-client   kubernetes-admin   <none>   Denied
            """,
        ]
        KubectlScript.compare(output, expected)
    }
}
