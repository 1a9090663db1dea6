import Testing

/// What kubectl tells of a server: its kinds, its users, itself.
@Suite(.serialized)
struct KubectlExploringTests {
    @Test(.isolatedMachine) func serverIsExplored() throws {
        let output = try IsolatedMachine.run(
            KubectlScript.start + ShellScript.text("KubectlExploring/server-is-explored")
        )
        let expected = [
            "explain": """
              image	<string>
              imagePullPolicy	<string>
              livenessProbe	<Probe>
              ports	<[]ContainerPort>
               nodeName	<string>
            """,
            "resources": """
            deployments.apps
            ingressclasses.networking.k8s.io
            ingresses.networking.k8s.io
            pods
            pods.metrics.k8s.io
            clusterrolebindings         rbac.authorization.k8s.io/v1   false   ClusterRoleBinding
            clusterroles                rbac.authorization.k8s.io/v1   false   ClusterRole
            apps/v1
            batch/v1
            v1
            """,
            "info": """
            Kubernetes control plane is running at https://127.0.0.1:6443
            Cluster info dumped to D/dump
            ./default/deployments.json
            ./kube-system/deployments.json
            Server Version: v1.36
            readyz check passed
            """,
            "who": """
            ATTRIBUTE VALUE
            Username kubernetes-admin
            Groups [system:masters system:authenticated]
            1
            no
            yes
            selfsubjectreviews.authentication.k8s.io        []                  []               [create]
            yes
            """,
            "token": """
            serviceaccount/robot created
            system:serviceaccount:default:robot
            ["a"]
            error: failed to create token: serviceaccounts "nobody" not found
            """,
            "proxy": """
            Starting to serve on 127.0.0.1:18081
                "name": "default",
            """,
            "config": """
            kubernetes-admin@martlet
            Context "kubernetes-admin@martlet" modified.
            kube-system
            No resources found in kube-system namespace.
            NAME
            kubernetes-admin
            """,
        ]
        KubectlScript.compare(output, expected)
    }
}
