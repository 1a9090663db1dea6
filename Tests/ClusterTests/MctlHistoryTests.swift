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
                configmap/app restored as it was before revision N by kubernetes-admin (server dry run)
                status 0
                blue
                configmap/app restored as it was before revision N by kubernetes-admin
                status 0
                red
                REVISION AGE USER MANAGER CHANGE
                kubernetes-admin kubectl-create created
                kubernetes-admin kubectl-patch data.colour: "red" → "blue"
                kubernetes-admin mctl-undo data.colour: "blue" → "red"
                """,
                "changed since": """
                error: configmap/app was changed after revision N, in revision N by kubernetes-admin, \
                so nothing was undone
                status 1
                configmap/app restored as it was at revision N
                status 0
                blue
                """,
                "diff": "-  colour: red\n+  colour: blue\nstatus 1",
                "deleted": """
                REVISION AGE USER MANAGER OBJECT CHANGE
                kubernetes-admin <none> deployment/hello marked for deletion
                system:serviceaccount:kube-system:generic-garbage-collector <none> deployment/hello deleted
                deployment.apps/hello restored as it was before revision N by kubernetes-admin
                status 0
                deployment "hello" successfully rolled out
                """,
                "refused": [
                    "error: the last change of deployment.apps/hello is its creation", "belonged to replicaset",
                    "error: the history has no change of configmap/none; check the name and the namespace",
                    "Error from server (Expired): TIME is not in the history, which begins at TIME with revision N",
                    #"error: invalid argument "noon" for "--at""#, "Error from server (Forbidden)",
                ].map { $0 + "\nstatus 1" }.joined(separator: "\n"),
                "secrets":
                    "kubernetes-admin kubectl-patch data.k\n-  k: '*** (before)'\n+  k: '*** (after)'\n+  k: '***'",
                "job": "job.batch/once restored as it was before revision N by kubernetes-admin\n"
                    + "Warning: the Job runs again\nstatus 0",
                "restart": #"kubernetes-admin kubectl-patch data.colour: "red" → "blue""#
                    + "\nhistory the last\nof 128 MiB",
            ]
        )
    }
}
