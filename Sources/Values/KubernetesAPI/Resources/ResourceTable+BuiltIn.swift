extension ResourceTable {
    /// The served resources of Kubernetes 1.37, and metrics-server's, in the order of discovery.
    static let builtIn: (groups: [APIGroupDefinition], resources: [ResourceDefinition]) = {
        let table = ResourceTable()
        table.addCore()
        table.addAdmissionRegistration()
        table.addAPIExtensions()
        table.addAPIRegistration()
        table.addApps()
        table.addAuthentication()
        table.addAuthorization()
        table.addAutoscaling()
        table.addBatch()
        table.addCertificates()
        table.addCoordination()
        table.addDiscovery()
        table.addEvents()
        table.addFlowControl()
        table.addMetrics()
        table.addNetworking()
        table.addNode()
        table.addPolicy()
        table.addRBAC()
        table.addResource()
        table.addScheduling()
        table.addStorage()
        table.addStorageMigration()
        return (table.groups, table.entries.map { $0.definition })
    }()

    private func addCore() {
        self.group("", version: "v1", priority: 18000, versionPriority: 1)
        self.namespaced("bindings", CoreV1.Binding.schema).verbs(.create)
        self.clusterScoped("componentstatuses", CoreV1.ComponentStatus.schema).shortNames("cs").verbs(.get, .list)
        self.namespaced("configmaps", CoreV1.ConfigMap.schema).shortNames("cm").stored(hash: "qFsyl6wFWjQ=")
        self.namespaced("endpoints", CoreV1.Endpoints.schema).shortNames("ep")
            .stored(hash: "fWeeMqaN/OA=", prefix: "services/endpoints").createsOnUpdate()
        self.namespaced("events", CoreV1.Event.schema).shortNames("ev")
            .stored(hash: "r2yiGXH7wu8=").createsOnUpdate().defaultPropagation(nil)
        self.namespaced("limitranges", CoreV1.LimitRange.schema).shortNames("limits")
            .stored(hash: "EBKMFVe6cwo=").createsOnUpdate()
        self.clusterScoped("namespaces", CoreV1.Namespace.schema)
            .shortNames("ns").verbs(.create, .delete, .get, .list, .patch, .update, .watch).stored(hash: "Q3oi5N2YM8M=")
            .subresource("finalize", verbs: [.update], resetting: ["status"]).status(resetting: "spec")
        self.clusterScoped("nodes", CoreV1.Node.schema).shortNames("no")
            .stored(hash: "XwShjMxG9Fs=", prefix: "minions").keepsFirstStatus()
            .proxy(options: CoreV1.NodeProxyOptions.schema)
            .status(resetting: "spec")
        self.namespaced("persistentvolumeclaims", CoreV1.PersistentVolumeClaim.schema).shortNames("pvc")
            .stored(hash: "QWTyNDq0dC4=").status(resetting: "spec")
        self.clusterScoped("persistentvolumes", CoreV1.PersistentVolume.schema).shortNames("pv")
            .stored(hash: "HN/zwEC+JgM=").status(resetting: "spec")
        self.namespaced("pods", CoreV1.Pod.schema).shortNames("po").categories("all")
            .stored(hash: "xPOwRZ+Yhw8=").generation(bumpedBy: "spec").deletesGracefully()
            .subresource("attach", kind: CoreV1.PodAttachOptions.schema, verbs: [.create, .get])
            .subresource("binding", kind: CoreV1.Binding.schema, verbs: [.create])
            .subresource("ephemeralcontainers")
            .subresource("eviction", kind: PolicyV1.Eviction.schema, verbs: [.create])
            .subresource("exec", kind: CoreV1.PodExecOptions.schema, verbs: [.create, .get])
            .subresource("log", verbs: [.get])
            .subresource("portforward", kind: CoreV1.PodPortForwardOptions.schema, verbs: [.create, .get])
            .proxy(options: CoreV1.PodProxyOptions.schema)
            .subresource("resize")
            .status(resetting: "spec", "metadata.deletionTimestamp", "metadata.ownerReferences")
        self.namespaced("podtemplates", CoreV1.PodTemplate.schema)
            .stored(hash: "LIXB2x4IFpk=").generation(bumpedBy: "template")
        self.namespaced("replicationcontrollers", CoreV1.ReplicationController.schema)
            .shortNames("rc").categories("all").stored(hash: "Jond2If31h0=", prefix: "controllers")
            .defaultPropagation(.orphan).generation(bumpedBy: "spec")
            .scale().status(resetting: "spec")
        self.namespaced("resourcequotas", CoreV1.ResourceQuota.schema).shortNames("quota")
            .stored(hash: "8uhSgffRX6w=").status(resetting: "spec")
        self.namespaced("secrets", CoreV1.Secret.schema).stored(hash: "S6u1pOWzb84=")
        self.namespaced("serviceaccounts", CoreV1.ServiceAccount.schema).shortNames("sa")
            .stored(hash: "pbx9ZvyFpBE=")
            .subresource("token", kind: AuthenticationV1.TokenRequest.schema, verbs: [.create])
        self.namespaced("services", CoreV1.Service.schema).shortNames("svc").categories("all")
            .stored(hash: "0/CO1lhkEBI=", prefix: "services/specs").createsOnUpdate()
            .proxy(options: CoreV1.ServiceProxyOptions.schema)
            .status(resetting: "spec")
    }

    private func addAdmissionRegistration() {
        typealias Admission = AdmissionRegistrationV1
        self.group("admissionregistration.k8s.io", version: "v1", priority: 16700)
        self.clusterScoped("mutatingadmissionpolicies", Admission.MutatingAdmissionPolicy.schema)
            .categories("api-extensions").stored(hash: "mHCkTKpUTrE=").requiresResourceVersion()
            .generation(bumpedBy: "spec")
        self.clusterScoped("mutatingadmissionpolicybindings", Admission.MutatingAdmissionPolicyBinding.schema)
            .categories("api-extensions").stored(hash: "ZKgZT1uTmZ0=").requiresResourceVersion()
            .generation(bumpedBy: "spec")
        self.clusterScoped("mutatingwebhookconfigurations", Admission.MutatingWebhookConfiguration.schema)
            .categories("api-extensions").stored(hash: "Sqi0GUgDaX0=").requiresResourceVersion()
            .generation(bumpedBy: "webhooks")
        self.clusterScoped("validatingadmissionpolicies", Admission.ValidatingAdmissionPolicy.schema)
            .categories("api-extensions").stored(hash: "6OxvlMmQ6is=").requiresResourceVersion()
            .generation(bumpedBy: "spec")
            .status(resetting: "spec", "metadata")
        self.clusterScoped("validatingadmissionpolicybindings", Admission.ValidatingAdmissionPolicyBinding.schema)
            .categories("api-extensions").stored(hash: "v9715VZqakg=").requiresResourceVersion()
            .generation(bumpedBy: "spec")
        self.clusterScoped("validatingwebhookconfigurations", Admission.ValidatingWebhookConfiguration.schema)
            .categories("api-extensions").stored(hash: "B0wHjQmsGNk=").requiresResourceVersion()
            .generation(bumpedBy: "webhooks")
    }

    private func addAPIExtensions() {
        self.group("apiextensions.k8s.io", version: "v1", priority: 16700)
        self.clusterScoped("customresourcedefinitions", APIExtensionsV1.CustomResourceDefinition.schema)
            .shortNames("crd", "crds").categories("api-extensions")
            .stored(hash: "jfWCUB31mvA=", prefix: "apiextensions.k8s.io/customresourcedefinitions", isJSON: true)
            .requiresResourceVersion().generation(bumpedBy: "spec")
            .status(resetting: "spec")
    }

    private func addAPIRegistration() {
        self.group("apiregistration.k8s.io", version: "v1", priority: 17900)
        self.clusterScoped("apiservices", APIRegistrationV1.APIService.schema).categories("api-extensions")
            .stored(hash: "InPBPD7+PqM=", prefix: "apiregistration.k8s.io/apiservices", isJSON: true)
            .requiresResourceVersion()
            .status(resetting: "metadata", "spec")
    }

    private func addApps() {
        self.group("apps", version: "v1", priority: 17800)
        self.namespaced("controllerrevisions", AppsV1.ControllerRevision.schema).stored(hash: "85nkx63pcBU=")
        self.namespaced("daemonsets", AppsV1.DaemonSet.schema).shortNames("ds").categories("all")
            .stored(hash: "dd7pWHUlMKQ=").generation(bumpedBy: "spec").status(resetting: "spec")
        self.namespaced("deployments", AppsV1.Deployment.schema).shortNames("deploy").categories("all")
            .stored(hash: "8aSe+NMegvE=").generation(bumpedBy: "spec", "metadata.annotations")
            .scale().status(resetting: "spec", "metadata.labels")
        self.namespaced("replicasets", AppsV1.ReplicaSet.schema).shortNames("rs").categories("all")
            .stored(hash: "P1RzHs8/mWQ=").generation(bumpedBy: "spec").scale().status(resetting: "spec")
        self.namespaced("statefulsets", AppsV1.StatefulSet.schema).shortNames("sts").categories("all")
            .stored(hash: "H+vl74LkKdo=").generation(bumpedBy: "spec").scale().status(resetting: "spec")
    }

    private func addAuthentication() {
        self.group("authentication.k8s.io", version: "v1", priority: 17700)
        self.clusterScoped("selfsubjectreviews", AuthenticationV1.SelfSubjectReview.schema).verbs(.create)
        self.clusterScoped("tokenreviews", AuthenticationV1.TokenReview.schema).verbs(.create)
    }

    private func addAuthorization() {
        self.group("authorization.k8s.io", version: "v1", priority: 17600)
        self.namespaced("localsubjectaccessreviews", AuthorizationV1.LocalSubjectAccessReview.schema).verbs(.create)
        self.clusterScoped("selfsubjectaccessreviews", AuthorizationV1.SelfSubjectAccessReview.schema).verbs(.create)
        self.clusterScoped("selfsubjectrulesreviews", AuthorizationV1.SelfSubjectRulesReview.schema).verbs(.create)
        self.clusterScoped("subjectaccessreviews", AuthorizationV1.SubjectAccessReview.schema).verbs(.create)
    }

    private func addAutoscaling() {
        self.group("autoscaling", version: "v1", priority: 17500, isPreferred: false)
        self.namespaced("horizontalpodautoscalers", AutoscalingV1.HorizontalPodAutoscaler.schema)
            .shortNames("hpa").categories("all")
            .stored(hash: "qwQve8ut294=", as: AutoscalingV2.HorizontalPodAutoscaler.schema)
            .generation(bumpedBy: "spec").status(resetting: "spec")
        self.group("autoscaling", version: "v2", priority: 17500, versionPriority: 30)
        self.namespaced("horizontalpodautoscalers", AutoscalingV2.HorizontalPodAutoscaler.schema)
            .shortNames("hpa").categories("all").stored(hash: "qwQve8ut294=")
            .generation(bumpedBy: "spec").status(resetting: "spec")
    }

    private func addBatch() {
        self.group("batch", version: "v1", priority: 17400)
        self.namespaced("cronjobs", BatchV1.CronJob.schema).shortNames("cj").categories("all")
            .stored(hash: "sd5LIXh4Fjs=").generation(bumpedBy: "spec").status(resetting: "spec")
        self.namespaced("jobs", BatchV1.Job.schema).categories("all")
            .stored(hash: "mudhfqk/qZY=").defaultPropagation(.orphan).generation(bumpedBy: "spec")
            .status(resetting: "spec")
    }

    private func addCertificates() {
        self.group("certificates.k8s.io", version: "v1", priority: 17300)
        self.clusterScoped("certificatesigningrequests", CertificatesV1.CertificateSigningRequest.schema)
            .shortNames("csr").stored(hash: "95fRKMXA+00=").resets("spec")
            .subresource("approval", resetting: ["spec", "status.certificate"]).status(resetting: "spec")
        self.addTrustBundles(CertificatesV1.ClusterTrustBundle.schema)
        self.namespaced("podcertificaterequests", CertificatesV1.PodCertificateRequest.schema)
            .behind(.podCertificateRequest).stored(hash: "wYA9yXQH8fg=").requiresResourceVersion()
            .status(resetting: "metadata", "spec")
        self.group("certificates.k8s.io", version: "v1beta1", priority: 17300, versionPriority: 9, isPreferred: false)
        self.addTrustBundles(CertificatesV1beta1.ClusterTrustBundle.schema)
    }

    private func addTrustBundles(_ served: MessageSchema) {
        let stored = CertificatesV1.ClusterTrustBundle.schema
        self.clusterScoped("clustertrustbundles", served).behind(.clusterTrustBundle).optional(served != stored)
            .stored(hash: "v5yhuVertL4=", as: stored).requiresResourceVersion()
    }

    private func addCoordination() {
        self.group("coordination.k8s.io", version: "v1", priority: 16500)
        self.namespaced("leases", CoordinationV1.Lease.schema)
            .stored(hash: "gqkMMb/YqFM=").createsOnUpdate().requiresResourceVersion()
    }

    private func addDiscovery() {
        self.group("discovery.k8s.io", version: "v1", priority: 16200)
        self.namespaced("endpointslices", DiscoveryV1.EndpointSlice.schema)
            .stored(hash: "qgS0xkrxYAI=").generation(bumpedBy: "*", "metadata.labels")
    }

    private func addEvents() {
        self.group("events.k8s.io", version: "v1", priority: 17750)
        self.namespaced("events", EventsV1.Event.schema).shortNames("ev")
            .stored(hash: "r2yiGXH7wu8=", as: CoreV1.Event.schema).createsOnUpdate().defaultPropagation(nil)
    }

    private func addFlowControl() {
        self.group("flowcontrol.apiserver.k8s.io", version: "v1", priority: 16100, versionPriority: 21)
        self.clusterScoped("flowschemas", FlowControlV1.FlowSchema.schema)
            .stored(hash: "GJVAJZSZBIw=").generation(bumpedBy: "spec").status(resetting: "metadata", "spec")
        self.clusterScoped("prioritylevelconfigurations", FlowControlV1.PriorityLevelConfiguration.schema)
            .stored(hash: "Kir5PVfvNeI=").generation(bumpedBy: "spec").status(resetting: "spec", "metadata")
    }

    private func addMetrics() {
        self.group("metrics.k8s.io", version: "v1", priority: 100, versionPriority: 100)
        self.clusterScoped("nodes", MetricsV1.NodeMetrics.schema).withoutSingularName().verbs(.get, .list)
        self.namespaced("pods", MetricsV1.PodMetrics.schema).withoutSingularName().verbs(.get, .list)
        self.group("metrics.k8s.io", version: "v1beta1", priority: 100, versionPriority: 100, isPreferred: false)
        self.clusterScoped("nodes", MetricsV1beta1.NodeMetrics.schema).withoutSingularName().verbs(.get, .list)
        self.namespaced("pods", MetricsV1beta1.PodMetrics.schema).withoutSingularName().verbs(.get, .list)
    }

    private func addNetworking() {
        self.group("networking.k8s.io", version: "v1", priority: 17200)
        self.clusterScoped("ingressclasses", NetworkingV1.IngressClass.schema)
            .stored(hash: "l/iqIbDgFyQ=").generation(bumpedBy: "spec")
        self.namespaced("ingresses", NetworkingV1.Ingress.schema).shortNames("ing")
            .stored(hash: "39NQlfNR+bo=", prefix: "ingress").generation(bumpedBy: "spec").status(resetting: "spec")
        self.clusterScoped("ipaddresses", NetworkingV1.IPAddress.schema).shortNames("ip").stored(hash: "3f/plJFChNE=")
        self.namespaced("networkpolicies", NetworkingV1.NetworkPolicy.schema).shortNames("netpol")
            .stored(hash: "YpfwF18m1G8=").generation(bumpedBy: "spec")
        self.clusterScoped("servicecidrs", NetworkingV1.ServiceCIDR.schema)
            .stored(hash: "gNLvruQhW2g=").status(resetting: "metadata", "spec")
    }

    private func addNode() {
        self.group("node.k8s.io", version: "v1", priority: 16300)
        self.clusterScoped("runtimeclasses", NodeV1.RuntimeClass.schema)
            .stored(hash: "WQTu1GL3T2Q=").createsOnUpdate().requiresResourceVersion()
    }

    private func addPolicy() {
        self.group("policy", version: "v1", priority: 17100)
        self.namespaced("poddisruptionbudgets", PolicyV1.PodDisruptionBudget.schema).shortNames("pdb")
            .stored(hash: "EVWiDmWqyJw=").requiresResourceVersion().generation(bumpedBy: "spec")
            .status(resetting: "spec")
    }

    private func addRBAC() {
        self.group("rbac.authorization.k8s.io", version: "v1", priority: 17000)
        self.clusterScoped("clusterrolebindings", RBACV1.ClusterRoleBinding.schema)
            .stored(hash: "48tpQ8gZHFc=").createsOnUpdate()
        self.clusterScoped("clusterroles", RBACV1.ClusterRole.schema).stored(hash: "bYE5ZWDrJ44=").createsOnUpdate()
        self.namespaced("rolebindings", RBACV1.RoleBinding.schema).stored(hash: "eGsCzGH6b1g=").createsOnUpdate()
        self.namespaced("roles", RBACV1.Role.schema).stored(hash: "7FuwZcIIItM=").createsOnUpdate()
    }

    private func addResource() {
        for (version, priority) in [("v1", Int32(21)), ("v1beta2", 15), ("v1beta1", 9)] {
            let group = "resource.k8s.io"
            let isStable = version == "v1"
            func served(_ stored: MessageSchema) -> MessageSchema {
                let kind = GroupVersionKind(group: group, version: version, kind: stored.shortName)
                return ResourceRegistry.schema(of: kind) ?? stored
            }
            let classes = ResourceV1.DeviceClass.schema
            let rules = ResourceV1.DeviceTaintRule.schema
            let slices = ResourceV1.ResourceSlice.schema
            let claims = ResourceV1.ResourceClaim.schema
            let templates = ResourceV1.ResourceClaimTemplate.schema
            self.group(group, version: version, priority: 16200, versionPriority: priority, isPreferred: isStable)
            self.clusterScoped("deviceclasses", served(classes)).optional(!isStable)
                .stored(hash: "Yk2PTc1Ybxk=", as: classes).generation(bumpedBy: "spec")
            if version != "v1beta1" {
                self.clusterScoped("devicetaintrules", served(rules)).behind(.draDeviceTaintRules).optional(!isStable)
                    .stored(hash: "i+85+TcIKpA=", as: rules).generation(bumpedBy: "spec")
                    .status(resetting: "metadata", "spec")
            }
            self.namespaced("resourceclaims", served(claims)).optional(!isStable)
                .stored(hash: "wgAZaHcZxUg=", as: claims).status(resetting: "metadata", "spec")
            self.namespaced("resourceclaimtemplates", served(templates)).optional(!isStable)
                .stored(hash: "TuzjC49aUfM=", as: templates)
            self.clusterScoped("resourceslices", served(slices)).optional(!isStable)
                .stored(hash: "KsC072WgaEY=", as: slices).generation(bumpedBy: "spec")
        }
    }

    private func addScheduling() {
        self.group("scheduling.k8s.io", version: "v1", priority: 16600)
        self.clusterScoped("priorityclasses", SchedulingV1.PriorityClass.schema).shortNames("pc")
            .stored(hash: "1QwjyaZjj3Y=").generation()
    }

    private func addStorage() {
        self.group("storage.k8s.io", version: "v1", priority: 16800)
        self.clusterScoped("csidrivers", StorageV1.CSIDriver.schema)
            .stored(hash: "hL6j/rwBV5w=").requiresResourceVersion().generation(initial: nil, bumpedBy: "spec")
        self.clusterScoped("csinodes", StorageV1.CSINode.schema).stored(hash: "Pe62DkZtjuo=").requiresResourceVersion()
            .status(resetting: "metadata", "spec")
        self.namespaced("csistoragecapacities", StorageV1.CSIStorageCapacity.schema)
            .stored(hash: "xeVl+2Ly1kE=").requiresResourceVersion()
        self.clusterScoped("storageclasses", StorageV1.StorageClass.schema).shortNames("sc")
            .stored(hash: "K+m6uJwbjGY=")
        self.clusterScoped("volumeattachments", StorageV1.VolumeAttachment.schema)
            .stored(hash: "tJx/ezt6UDU=").requiresResourceVersion().status(resetting: "metadata", "spec")
        self.clusterScoped("volumeattributesclasses", StorageV1.VolumeAttributesClass.schema).shortNames("vac")
            .stored(hash: "tIjydgKBC5w=")
    }

    private func addStorageMigration() {
        let group = "storagemigration.k8s.io"
        let stored = StorageMigrationV1.StorageVersionMigration.schema
        self.group(group, version: "v1", priority: 15800)
        self.group(group, version: "v1beta1", priority: 15800, versionPriority: 9, isPreferred: false)
        for served in [stored, StorageMigrationV1beta1.StorageVersionMigration.schema] {
            self.clusterScoped("storageversionmigrations", served).behind(.storageVersionMigrator)
                .optional(served != stored).stored(hash: "pCjmmKOkLy4=", as: stored).requiresResourceVersion()
                .status(resetting: "metadata", "spec")
        }
    }
}
