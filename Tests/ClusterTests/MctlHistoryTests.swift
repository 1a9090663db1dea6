import Testing

/// `mctl history`, `undo`, `get --at` and `diff --since`, on a cluster with the default settings.
struct MctlHistoryTests {
    @Test(.isolatedMachine) func changesAndDeletionsAreShownAndUndone() throws {
        let output = try IsolatedMachine.run(
            "timeout 100 $M up $F --detach --sample >/dev/null\n" + ShellScript.text("MctlHistory/undo")
        )
        KubectlScript.compare(
            output,
            [
                "overwritten": """
                red status 0
                configmap/app restored, undoing revision N by kubernetes-admin: data.colour: "blue" → "red" \
                (server dry run)
                status 0
                blue
                configmap/app restored, undoing revision N by kubernetes-admin: data.colour: "blue" → "red"
                status 0
                red
                REVISION AGE USER MANAGER CHANGE
                kubernetes-admin kubectl-create created
                kubernetes-admin kubectl-patch data.colour: "red" → "blue"
                kubernetes-admin mctl-undo data.colour: "blue" → "red"
                """,
                "changed since": """
                error: the last change of configmap/app is revision N by kubernetes-admin, so nothing was undone
                status 1
                configmap/app restored as of revision N: data.colour: "red" → "blue", \
                metadata.labels.later: "yes" → <none>
                status 0
                blue
                """,
                "diff": "-  colour: red\n+  colour: blue\nstatus 1",
                "deleted": """
                REVISION AGE USER MANAGER OBJECT CHANGE
                kubernetes-admin <none> deployment/hello marked for deletion
                system:serviceaccount:kube-system:generic-garbage-collector <none> deployment/hello deleted
                deployment.apps/hello created again, undoing revision N by kubernetes-admin
                status 0
                deployment "hello" successfully rolled out
                """,
                "refused": [
                    "error: the last change of deployment.apps/hello is its creation", "belonged to replicaset",
                    "error: the history, which begins at TIME, has no change of configmap/none "
                        + "in the namespace default",
                    "Error from server (Expired): TIME is not in the history, which begins at TIME with revision N",
                    #"error: invalid argument "noon" for "--at""#, "Error from server (Forbidden)",
                ].map { $0 + "\nstatus 1" }.joined(separator: "\n"),
                "secrets":
                    "kubernetes-admin kubectl-patch data.k\n-  k: '*** (before)'\n+  k: '*** (after)'\n+  k: '***'",
                "job": "job.batch/once created again, undoing revision N by kubernetes-admin\n"
                    + "Warning: the Job runs again\nstatus 0",
                "not undone": """
                error: the last change of configmap/held, revision N by kubernetes-admin, is to its finalizers or owners
                """,
                "after a controller": #"{"a":"1","c":"1"}"#
                    + "\nerror: metadata.labels.a of configmap/shared has changed again\nstatus 1",
                "while terminating": "good",
                "own status": "paid",
                "odd volume":
                    "persistentvolumeclaim/odd created again, undoing revision N by kubernetes-admin\nstatus 0",
                "volume": "present",
                "completion": "cm/lost",
                "namespace": """
                error: configmap/settings needs its namespace; first run `mctl undo namespace/shop`
                status 1
                namespace/shop created again, undoing revision N by kubernetes-admin
                configmap/settings created again as of revision N
                ingress.networking.k8s.io/web created again as of revision N
                deployment.apps/web created again as of revision N
                status 0
                kubernetes-admin mctl-undo deployment/web created
                """,
                "off": "error: this cluster keeps no history, because history.retention is 0\nstatus 1\nhistory off",
                "restart": #"kubernetes-admin kubectl-patch data.colour: "red" → "blue""#
                    + "\nhistory reaches back\nlimits are 6h and 128 MiB",
            ]
        )
    }
}
