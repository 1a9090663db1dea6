extension Operator {
    private static let rbacGroup = "rbac.authorization.k8s.io"

    /// Returns the objects that install the operator: its CRDs, a ServiceAccount, its permissions and a Deployment.
    ///
    /// The permissions follow from the controllers' watches and ``additionalRules``. The pod meets the `restricted` Pod
    /// Security Standard.
    ///
    /// - Parameters:
    ///   - image: A container image whose entry point is this program.
    ///   - namespace: The namespace in which the operator runs, which must exist.
    /// - Throws: `SchemaError` if a CRD cannot be derived, and `ClientError` if the configuration is invalid.
    public func manifests(image: String, namespace: String) throws -> [any KubernetesObject] {
        try self.validate()
        var objects: [any KubernetesObject] = try self.customResources.map { try $0.definition() }
        objects.append(CoreV1.ServiceAccount(metadata: self.metadata(in: namespace)))
        let subjects = [RBACV1.Subject(kind: "ServiceAccount", name: self.name, namespace: namespace)]
        for (place, rules) in self.rules(runningIn: namespace).sorted(by: { $0.key < $1.key }) {
            // The prefix keeps an operator that is called "admin" or "view" from replacing the cluster's own role.
            var metadata = self.metadata(in: place)
            metadata.name = "\(namespace):\(self.name)"
            var role = RBACV1.RoleRef(apiGroup: Self.rbacGroup, kind: "Role", name: metadata.name)
            if place.isEmpty {
                role.kind = "ClusterRole"
                objects.append(RBACV1.ClusterRole(metadata: metadata, rules: rules))
                objects.append(RBACV1.ClusterRoleBinding(metadata: metadata, subjects: subjects, roleRef: role))
            } else {
                objects.append(RBACV1.Role(metadata: metadata, rules: rules))
                objects.append(RBACV1.RoleBinding(metadata: metadata, subjects: subjects, roleRef: role))
            }
        }
        return objects + [self.deployment(of: image, in: namespace)]
    }

    private func metadata(in namespace: String) -> MetaV1.ObjectMeta {
        MetaV1.ObjectMeta(name: self.name, namespace: namespace, labels: ["app.kubernetes.io/name": self.name])
    }

    /// The rules by the namespace in which they hold, which is empty for the whole cluster.
    private func rules(runningIn namespace: String) -> [String: [RBACV1.PolicyRule]] {
        var rules: [String: [RBACV1.PolicyRule]] = [:]
        func grant(_ granted: [RBACV1.PolicyRule], in place: String?) {
            for rule in granted where rules[place ?? ""]?.contains(rule) != true {
                rules[place ?? "", default: []].append(rule)
            }
        }
        func grantWatches(of controller: some Controller) {
            for watch in controller.watches {
                grant(watch.rules, in: watch.scope(in: self.watchedNamespace)?.namespace)
            }
        }
        for controller in self.controllers { grantWatches(of: controller) }
        grant([.recordingEvents] + self.additionalRules, in: self.watchedNamespace)
        if self.electsLeader {
            let leases = CoordinationV1.Lease.resource
            var own = RBACV1.PolicyRule(["get", "update"], on: leases)
            own.resourceNames = [self.name]
            grant([RBACV1.PolicyRule(["create"], on: leases), own], in: self.leaseNamespace ?? namespace)
        }
        return rules
    }

    private func deployment(of image: String, in namespace: String) -> AppsV1.Deployment {
        var container = CoreV1.Container(name: "operator", image: image)
        container.resources.requests = ["cpu": "10m", "memory": "32Mi"]
        container.securityContext = CoreV1.SecurityContext {
            $0.runAsNonRoot = true
            $0.runAsUser = 65532
            $0.runAsGroup = 65532
            $0.allowPrivilegeEscalation = false
            $0.readOnlyRootFilesystem = true
            $0.capabilities = CoreV1.Capabilities(drop: ["ALL"])
            $0.seccompProfile = CoreV1.SeccompProfile(type: .runtimeDefault)
        }
        if let port = self.monitoringPort {
            container.ports = [CoreV1.ContainerPort(name: "metrics", containerPort: Int32(port))]
            container.livenessProbe = CoreV1.Probe(httpGet: .init(path: "/healthz", port: "metrics"), timeoutSeconds: 5)
            container.readinessProbe = CoreV1.Probe(httpGet: .init(path: "/readyz", port: "metrics"), timeoutSeconds: 5)
            container.readinessProbe?.periodSeconds = 2
        }
        var deployment = AppsV1.Deployment(metadata: self.metadata(in: namespace))
        deployment.spec.selector = MetaV1.LabelSelector(matchLabels: deployment.metadata.labels)
        deployment.spec.template.metadata.labels = deployment.metadata.labels
        deployment.spec.template.spec = CoreV1.PodSpec(containers: [container], serviceAccountName: self.name)
        // Without an election, the old and the new pod of a rolling update would both reconcile.
        if !self.electsLeader { deployment.spec.strategy.type = .recreate }
        return deployment
    }
}

extension Watch {
    /// The permissions that follow from the watch.
    fileprivate var rules: [RBACV1.PolicyRule] {
        guard let resource = self.resource else { return [] }
        let reading = ["get", "list", "watch"]
        let changing = ["update", "patch"]
        switch self.role {
        case .read:
            return [RBACV1.PolicyRule(reading, on: resource)]
        case .owned:
            return [RBACV1.PolicyRule(reading + ["create"] + changing + ["delete"], on: resource)]
        case .reconciled:
            return [
                RBACV1.PolicyRule(reading + changing, on: resource),
                RBACV1.PolicyRule(changing, on: resource, suffixes: ["/status", "/finalizers"]), .recordingEvents,
            ]
        }
    }
}

extension RBACV1.PolicyRule {
    fileprivate static let recordingEvents = Self(["create", "update"], on: CoreV1.Event.resource)

    fileprivate init(_ verbs: [String], on resource: GroupVersionResource, suffixes: [String] = [""]) {
        self.init(verbs: verbs, apiGroups: [resource.group], resources: suffixes.map { resource.resource + $0 })
    }
}
