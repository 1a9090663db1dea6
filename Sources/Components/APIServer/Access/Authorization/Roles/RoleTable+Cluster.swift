extension RoleTable {
    /// The default roles and bindings of users and components.
    mutating func addClusterPolicy() {
        self.addAdminRoles()
        self.addEditRoles()
        self.addViewRoles()
        self.addAddOnRoles()
        self.addDiscoveryRoles()
        self.addCertificateRoles()
        self.addControlPlaneRoles()
        self.addNodeRoles()
        self.addNamespacedRoles()
        self.addBindings()
    }

    private mutating func addAdminRoles() {
        self.clusterRole("admin", aggregating: .admin)
        self.clusterRole("cluster-admin") {
            $0.allow([.any], on: ["*"], in: [.any])
            $0.allow([.any], urls: ["*"])
        }
        self.clusterRole("system:aggregate-to-admin", aggregateTo: [.admin]) {
            $0.allow([.create], on: ["localsubjectaccessreviews"], in: [.authorization])
            $0.allow([.readWrite], on: ["rolebindings", "roles"], in: [.rbac])
        }
    }

    private mutating func addEditRoles() {
        self.clusterRole("edit", aggregating: .edit, aggregateTo: [.admin])
        self.clusterRole("system:aggregate-to-edit", aggregateTo: [.edit]) {
            $0.allow(
                [.read],
                on: ["pods/attach", "pods/exec", "pods/portforward", "pods/proxy", "secrets", "services/proxy"]
            )
            $0.allow([.impersonate], on: ["serviceaccounts"])
            $0.allow([.write], on: ["pods", "pods/attach", "pods/exec", "pods/portforward", "pods/proxy"])
            $0.allow([.create], on: ["pods/eviction"])
            $0.allow(
                [.write],
                on: [
                    "configmaps", "persistentvolumeclaims", "replicationcontrollers",
                    "replicationcontrollers/scale", "secrets", "serviceaccounts", "services", "services/proxy",
                ]
            )
            $0.allow([.create], on: ["serviceaccounts/token"])
            $0.allow([.write], on: ["events"], in: [.core, .events])
            $0.allow(
                [.write],
                on: [
                    "daemonsets", "deployments", "deployments/rollback", "deployments/scale", "replicasets",
                    "replicasets/scale", "statefulsets", "statefulsets/scale",
                ],
                in: [.apps]
            )
            $0.allow([.write], on: ["horizontalpodautoscalers"], in: [.autoscaling])
            $0.allow([.write], on: ["cronjobs", "jobs"], in: [.batch])
            $0.allow(
                [.write],
                on: [
                    "daemonsets", "deployments", "deployments/rollback", "deployments/scale", "ingresses",
                    "networkpolicies", "replicasets", "replicasets/scale", "replicationcontrollers/scale",
                ],
                in: [.extensions]
            )
            $0.allow([.write], on: ["poddisruptionbudgets"], in: [.policy])
            $0.allow([.write], on: ["ingresses", "networkpolicies"], in: [.networking])
            $0.allow([.readWrite], on: ["leases"], in: [.coordination])
            $0.allow([.write], on: ["resourceclaims", "resourceclaimtemplates"], in: [.resource])
        }
    }

    private mutating func addViewRoles() {
        self.clusterRole("system:aggregate-to-view", aggregateTo: [.view]) {
            $0.allow(
                [.read],
                on: [
                    "configmaps", "endpoints", "persistentvolumeclaims", "persistentvolumeclaims/status", "pods",
                    "replicationcontrollers", "replicationcontrollers/scale", "serviceaccounts", "services",
                    "services/status",
                ]
            )
            $0.allow(
                [.read],
                on: [
                    "bindings", "limitranges", "namespaces/status", "pods/log", "pods/status",
                    "replicationcontrollers/status", "resourcequotas", "resourcequotas/status",
                ]
            )
            $0.allow([.read], on: ["namespaces"])
            $0.allow([.read], on: ["events"], in: [.core, .events])
            $0.allow([.read], on: ["endpointslices"], in: [.discovery])
            $0.allow(
                [.read],
                on: [
                    "controllerrevisions", "daemonsets", "daemonsets/status", "deployments", "deployments/scale",
                    "deployments/status", "replicasets", "replicasets/scale", "replicasets/status", "statefulsets",
                    "statefulsets/scale", "statefulsets/status",
                ],
                in: [.apps]
            )
            $0.allow([.read], on: ["horizontalpodautoscalers", "horizontalpodautoscalers/status"], in: [.autoscaling])
            $0.allow([.read], on: ["cronjobs", "cronjobs/status", "jobs", "jobs/status"], in: [.batch])
            $0.allow(
                [.read],
                on: [
                    "daemonsets", "daemonsets/status", "deployments", "deployments/scale", "deployments/status",
                    "ingresses", "ingresses/status", "networkpolicies", "replicasets", "replicasets/scale",
                    "replicasets/status", "replicationcontrollers/scale",
                ],
                in: [.extensions]
            )
            $0.allow([.read], on: ["poddisruptionbudgets", "poddisruptionbudgets/status"], in: [.policy])
            $0.allow([.read], on: ["ingresses", "ingresses/status", "networkpolicies"], in: [.networking])
            $0.allow(
                [.read],
                on: ["resourceclaims", "resourceclaims/status", "resourceclaimtemplates"],
                in: [.resource]
            )
        }
        self.clusterRole("system:aggregated-metrics-reader", aggregateTo: [.admin, .edit, .view]) {
            $0.allow([.read], on: ["nodes", "pods"], in: [.metrics])
        }
        self.clusterRole("view", aggregating: .view, aggregateTo: [.edit])
    }

    private mutating func addAddOnRoles() {
        self.clusterRole("system:auth-delegator") {
            $0.allow([.create], on: ["tokenreviews"], in: [.authentication])
            $0.allow([.create], on: ["subjectaccessreviews"], in: [.authorization])
        }
        self.clusterRole("system:heapster") {
            $0.allow([.read], on: ["events", "namespaces", "nodes", "pods"])
            $0.allow([.read], on: ["deployments"], in: [.extensions])
        }
        self.clusterRole("system:kube-aggregator") { $0.allow([.read], on: ["endpoints", "services"]) }
        self.clusterRole("system:kube-dns") { $0.allow([.list, .watch], on: ["endpoints", "services"]) }
        self.clusterRole("system:monitoring") {
            $0.allow(
                [.get],
                urls: [
                    "/flagz", "/healthz", "/healthz/*", "/livez", "/livez/*", "/metrics", "/metrics/slis", "/readyz",
                    "/readyz/*", "/statusz",
                ]
            )
            $0.allow([.get], on: ["nodes/metrics"])
        }
        self.clusterRole("system:persistent-volume-provisioner") {
            $0.allow([.read, .create, .delete], on: ["persistentvolumes"])
            $0.allow([.read, .update], on: ["persistentvolumeclaims"])
            $0.allow([.read], on: ["storageclasses"], in: [.storage])
            $0.allow([.watch], on: ["events"])
            $0.allowRecordingEvents()
        }
    }

    private mutating func addDiscoveryRoles() {
        self.clusterRole("system:basic-user") {
            $0.allow([.create], on: ["selfsubjectaccessreviews", "selfsubjectrulesreviews"], in: [.authorization])
            $0.allow([.create], on: ["selfsubjectreviews"], in: [.authentication])
        }
        self.clusterRole("system:discovery") {
            $0.allow(
                [.get],
                urls: [
                    "/api", "/api/*", "/apis", "/apis/*", "/healthz", "/livez", "/openapi", "/openapi/*", "/readyz",
                    "/version", "/version/",
                ]
            )
        }
        self.clusterRole("system:public-info-viewer") {
            $0.allow([.get], urls: ["/healthz", "/livez", "/readyz", "/version", "/version/"])
        }
        self.clusterRole("system:service-account-issuer-discovery") {
            $0.allow(
                [.get],
                urls: [
                    "/.well-known/openid-configuration", "/.well-known/openid-configuration/", "/openid/v1/jwks",
                    "/openid/v1/jwks/",
                ]
            )
        }
    }

    private mutating func addCertificateRoles() {
        self.clusterRole("system:certificates.k8s.io:certificatesigningrequests:nodeclient") {
            $0.allow([.create], on: ["certificatesigningrequests/nodeclient"], in: [.certificates])
        }
        self.clusterRole("system:certificates.k8s.io:certificatesigningrequests:selfnodeclient") {
            $0.allow([.create], on: ["certificatesigningrequests/selfnodeclient"], in: [.certificates])
        }
        self.clusterRole("system:certificates.k8s.io:kube-apiserver-client-approver") {
            $0.allow([.approve], on: ["signers"], in: [.certificates], names: ["kubernetes.io/kube-apiserver-client"])
        }
        self.clusterRole("system:certificates.k8s.io:kube-apiserver-client-kubelet-approver") {
            $0.allow(
                [.approve],
                on: ["signers"],
                in: [.certificates],
                names: ["kubernetes.io/kube-apiserver-client-kubelet"]
            )
        }
        self.clusterRole("system:certificates.k8s.io:kubelet-serving-approver") {
            $0.allow([.approve], on: ["signers"], in: [.certificates], names: ["kubernetes.io/kubelet-serving"])
        }
        self.clusterRole("system:certificates.k8s.io:legacy-unknown-approver") {
            $0.allow([.approve], on: ["signers"], in: [.certificates], names: ["kubernetes.io/legacy-unknown"])
        }
    }

    private mutating func addControlPlaneRoles() {
        self.clusterRole("system:kube-controller-manager") {
            $0.allowRecordingEvents()
            $0.allow([.create], on: ["leases"], in: [.coordination])
            $0.allow([.get, .update], on: ["leases"], in: [.coordination], names: ["kube-controller-manager"])
            $0.allow([.create], on: ["secrets", "serviceaccounts"])
            $0.allow([.delete], on: ["secrets"])
            $0.allow([.get], on: ["configmaps", "namespaces", "secrets", "serviceaccounts"])
            $0.allow([.update], on: ["secrets", "serviceaccounts"])
            $0.allow([.create], on: ["tokenreviews"], in: [.authentication])
            $0.allow([.create], on: ["subjectaccessreviews"], in: [.authorization])
            $0.allow([.list, .watch], on: ["*"], in: [.any])
            $0.allow([.create], on: ["serviceaccounts/token"])
        }
        self.clusterRole("system:kube-scheduler") {
            $0.allowRecordingEvents()
            $0.allow([.create], on: ["leases"], in: [.coordination])
            $0.allow([.read, .update], on: ["leases"], in: [.coordination], names: ["kube-scheduler"])
            $0.allow([.readWrite], on: ["leasecandidates"], in: [.coordination])
            $0.allow([.read], on: ["nodes"])
            $0.allow([.read, .delete], on: ["pods"])
            $0.allow([.create], on: ["bindings", "pods/binding"])
            $0.allow([.patch, .update], on: ["pods/status"])
            $0.allow([.read], on: ["replicationcontrollers", "services"])
            $0.allow([.read], on: ["replicasets"], in: [.apps, .extensions])
            $0.allow([.read], on: ["statefulsets"], in: [.apps])
            $0.allow([.read], on: ["poddisruptionbudgets"], in: [.policy])
            $0.allow([.read], on: ["persistentvolumeclaims", "persistentvolumes"])
            $0.allow([.create], on: ["tokenreviews"], in: [.authentication])
            $0.allow([.create], on: ["subjectaccessreviews"], in: [.authorization])
            $0.allow([.read], on: ["csinodes"], in: [.storage])
            $0.allow([.read], on: ["volumeattachments"], in: [.storage])
            $0.allow([.read], on: ["namespaces"])
            $0.allow([.read], on: ["csidrivers"], in: [.storage])
            $0.allow([.read], on: ["csistoragecapacities"], in: [.storage])
            $0.allow([.read], on: ["deviceclasses"], in: [.resource])
            $0.allow([.read, .patch, .update], on: ["resourceclaims"], in: [.resource])
            $0.allow([.read, .patch, .update], on: ["resourceclaims/status"], in: [.resource])
            $0.allow([.update], on: ["pods/finalizers"])
            $0.allow([.read], on: ["resourceslices"], in: [.resource])
            $0.allow([.create, .delete], on: ["resourceclaims"], in: [.resource])
            $0.allow([.patch, .update], on: ["resourceclaims/binding"], in: [.resource])
        }
        self.clusterRole("system:volume-scheduler") {
            $0.allow([.read, .patch, .update], on: ["persistentvolumes"])
            $0.allow([.read], on: ["storageclasses"], in: [.storage])
            $0.allow([.read, .patch, .update], on: ["persistentvolumeclaims"])
        }
    }

    private mutating func addNodeRoles() {
        self.clusterRole("system:kubelet-api-admin") {
            $0.allow([.read], on: ["nodes"])
            $0.allow([.proxy], on: ["nodes"])
            $0.allow([.any], on: ["nodes/log", "nodes/metrics", "nodes/proxy", "nodes/stats"])
            $0.allow([.any], on: ["nodes/configz", "nodes/healthz", "nodes/pods"])
        }
        self.clusterRole("system:node") {
            $0.allow([.create], on: ["tokenreviews"], in: [.authentication])
            $0.allow([.create], on: ["localsubjectaccessreviews", "subjectaccessreviews"], in: [.authorization])
            $0.allow([.read], on: ["services"])
            $0.allow([.read, .create], on: ["nodes"])
            $0.allow([.patch, .update], on: ["nodes/status"])
            $0.allow([.patch, .update], on: ["nodes"])
            $0.allowRecordingEvents()
            $0.allow([.read], on: ["pods"])
            $0.allow([.create, .delete], on: ["pods"])
            $0.allow([.patch, .update], on: ["pods/status"])
            $0.allow([.create], on: ["pods/eviction"])
            $0.allow([.read], on: ["configmaps", "secrets"])
            $0.allow([.get], on: ["persistentvolumeclaims", "persistentvolumes"])
            $0.allow([.get], on: ["endpoints"])
            $0.allow([.read, .create], on: ["certificatesigningrequests"], in: [.certificates])
            $0.allow([.create, .delete, .get, .patch, .update], on: ["leases"], in: [.coordination])
            $0.allow([.get], on: ["volumeattachments"], in: [.storage])
            $0.allow([.create], on: ["serviceaccounts/token"])
            $0.allow([.get, .patch, .update], on: ["persistentvolumeclaims/status"])
            $0.allow([.read], on: ["csidrivers"], in: [.storage])
            $0.allow([.create, .delete, .get, .patch, .update], on: ["csinodes"], in: [.storage])
            $0.allow([.read], on: ["runtimeclasses"], in: [.node])
            $0.allow([.get], on: ["resourceclaims"], in: [.resource])
            $0.allow([.deletecollection], on: ["resourceslices"], in: [.resource])
            $0.allow([.get], on: ["serviceaccounts"])
        }
        self.clusterRole("system:node-bootstrapper") {
            $0.allow([.read, .create], on: ["certificatesigningrequests"], in: [.certificates])
        }
        self.clusterRole("system:node-problem-detector") {
            $0.allow([.get], on: ["nodes"])
            $0.allow([.patch], on: ["nodes/status"])
            $0.allowRecordingEvents()
        }
        self.clusterRole("system:node-proxier") {
            $0.allow([.list, .watch], on: ["endpoints", "services"])
            $0.allow([.read], on: ["nodes"])
            $0.allowRecordingEvents()
            $0.allow([.list, .watch], on: ["servicecidrs"], in: [.networking])
            $0.allow([.list, .watch], on: ["endpointslices"], in: [.discovery])
        }
    }

    private mutating func addNamespacedRoles() {
        self.role("system:controller:bootstrap-signer", namespace: "kube-public") {
            $0.allow([.read], on: ["configmaps"])
            $0.allow([.update], on: ["configmaps"], names: ["cluster-info"])
            $0.allowRecordingEvents()
        }
        self.role("extension-apiserver-authentication-reader", namespace: "kube-system") {
            $0.allow([.read], on: ["configmaps"], names: ["extension-apiserver-authentication"])
        }
        self.role("system::leader-locking-kube-controller-manager", namespace: "kube-system") {
            $0.allow([.read, .create, .update], on: ["leases"], in: [.coordination])
            $0.allow([.read, .create, .update], on: ["leasecandidates"], in: [.coordination])
        }
        self.role("system::leader-locking-kube-scheduler", namespace: "kube-system") {
            $0.allow([.read, .create, .update], on: ["leases"], in: [.coordination])
            $0.allow([.read, .create, .update], on: ["leasecandidates"], in: [.coordination])
        }
        self.role("system:controller:bootstrap-signer", namespace: "kube-system") {
            $0.allow([.read], on: ["secrets"])
        }
        self.role("system:controller:cloud-provider", namespace: "kube-system") {
            $0.allow([.read, .create], on: ["configmaps"])
        }
        self.role("system:controller:token-cleaner", namespace: "kube-system") {
            $0.allow([.read, .delete], on: ["secrets"])
            $0.allowRecordingEvents()
        }
    }

    private mutating func addBindings() {
        self.clusterRoleBinding("cluster-admin", to: [.group("system:masters")])
        self.clusterRoleBinding("system:basic-user", to: [.group("system:authenticated")])
        self.clusterRoleBinding("system:discovery", to: [.group("system:authenticated")])
        self.clusterRoleBinding("system:kube-controller-manager", to: [.user("system:kube-controller-manager")])
        self.clusterRoleBinding("system:kube-dns", to: [.serviceAccount("kube-dns")])
        self.clusterRoleBinding("system:kube-scheduler", to: [.user("system:kube-scheduler")])
        self.clusterRoleBinding("system:monitoring", to: [.group("system:monitoring")])
        self.clusterRoleBinding("system:node", to: [])
        self.clusterRoleBinding("system:node-proxier", to: [.user("system:kube-proxy")])
        self.clusterRoleBinding(
            "system:public-info-viewer",
            to: [.group("system:authenticated"), .group("system:unauthenticated")]
        )
        self.clusterRoleBinding("system:service-account-issuer-discovery", to: [.group("system:serviceaccounts")])
        self.clusterRoleBinding("system:volume-scheduler", to: [.user("system:kube-scheduler")])
        self.roleBinding(
            "system:controller:bootstrap-signer",
            namespace: "kube-public",
            to: [.serviceAccount("bootstrap-signer")]
        )
        self.roleBinding(
            "system::extension-apiserver-authentication-reader",
            namespace: "kube-system",
            role: "extension-apiserver-authentication-reader",
            to: [.user("system:kube-controller-manager"), .user("system:kube-scheduler")]
        )
        self.roleBinding(
            "system::leader-locking-kube-controller-manager",
            namespace: "kube-system",
            to: [
                .user("system:kube-controller-manager"), .serviceAccount("kube-controller-manager"),
                .serviceAccount("leader-election-controller"),
            ]
        )
        self.roleBinding(
            "system::leader-locking-kube-scheduler",
            namespace: "kube-system",
            to: [.user("system:kube-scheduler"), .serviceAccount("kube-scheduler")]
        )
        self.roleBinding(
            "system:controller:bootstrap-signer",
            namespace: "kube-system",
            to: [.serviceAccount("bootstrap-signer")]
        )
        self.roleBinding(
            "system:controller:cloud-provider",
            namespace: "kube-system",
            to: [.serviceAccount("cloud-provider")]
        )
        self.roleBinding(
            "system:controller:token-cleaner",
            namespace: "kube-system",
            to: [.serviceAccount("token-cleaner")]
        )
    }
}
