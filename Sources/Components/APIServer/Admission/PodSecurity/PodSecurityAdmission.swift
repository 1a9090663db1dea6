internal import APIRules
internal import KubernetesAPI

/// The PodSecurity admission plugin: enforces, warns and audits at the levels in a namespace's labels (KEP-2579).
/// Workloads with pod templates are never rejected.
struct PodSecurityAdmission: AdmissionStep {
    private static let podsMax = 3000
    private static let seccompAnnotation = "seccomp.security.alpha.kubernetes.io/"

    let stored: StoredObjects
    let defaults: PodSecurityPolicy
    let exemptions: PodSecurityExemptions

    func validate(_ attributes: inout AdmissionAttributes) async throws {
        guard attributes.operation != .delete else { return }
        if attributes.object.schema == CoreV1.Namespace.schema {
            guard attributes.subresource.isEmpty else { return }
            return try await self.checkNamespace(attributes)
        }
        let meta = attributes.object.objectMeta
        guard !self.exemptions.namespaces.contains(meta.namespace),
            !self.exemptions.usernames.contains(attributes.user.name)
        else { return }
        if let pod = attributes.object.as(CoreV1.Pod.self) {
            guard attributes.subresource.isEmpty || attributes.subresource == "ephemeralcontainers" else { return }
            if let old = attributes.old?.as(CoreV1.Pod.self), !Self.matters(pod, old) { return }
            try await self.check(pod.metadata, spec: pod.spec, attributes: attributes, enforces: true)
        } else if attributes.subresource.isEmpty,
            let template = ObjectWarnings.template(of: attributes.object)?.template
        {
            try await self.check(template.metadata, spec: template.spec, attributes: attributes, enforces: false)
        }
    }

    private func policy(of namespace: CoreV1.Namespace) -> PodSecurityPolicy {
        PodSecurityPolicy(labels: namespace.metadata.labels, defaults: self.defaults)
    }

    private func check(
        _ metadata: MetaV1.ObjectMeta,
        spec: CoreV1.PodSpec,
        attributes: AdmissionAttributes,
        enforces: Bool
    ) async throws {
        if let name = spec.runtimeClassName, self.exemptions.runtimeClasses.contains(name) { return }
        let name = attributes.object.objectMeta.namespace
        guard let namespace = try await self.stored.find(CoreV1.Namespace.self, name: name) else { return }
        let policy = self.policy(of: namespace)
        let pod = PodUnderCheck(metadata, spec)
        if enforces {
            let violations = PodSecurityChecks.violations(pod, policy.enforce)
            guard violations.isEmpty else {
                let text = PodSecurityViolation.describe(violations)
                throw attributes.forbidden("violates PodSecurity \"\(policy.enforce)\": \(text)")
            }
            attributes.notes.annotate("pod-security.kubernetes.io/enforce-policy", "\(policy.enforce)")
        }
        let audited = PodSecurityChecks.violations(pod, policy.audit)
        if !audited.isEmpty {
            attributes.notes.annotate(
                "pod-security.kubernetes.io/audit-violations",
                "would violate PodSecurity \"\(policy.audit)\": \(PodSecurityViolation.describe(audited))"
            )
        }
        let warned = PodSecurityChecks.violations(pod, policy.warn)
        if !warned.isEmpty {
            attributes.notes.warn(
                "would violate PodSecurity \"\(policy.warn)\": \(PodSecurityViolation.describe(warned))"
            )
        }
    }

    /// Validates a namespace's Pod Security labels. If they become stricter, warns of the existing pods that violate
    /// them.
    private func checkNamespace(_ attributes: AdmissionAttributes) async throws {
        let namespace = CoreV1.Namespace(underlying: attributes.object)
        let policy = self.policy(of: namespace)
        let old = attributes.old.map { self.policy(of: CoreV1.Namespace(underlying: $0)) }
        if !policy.errors.isEmpty, policy.errors != old?.errors {
            let kind = attributes.definition.groupKind
            throw StatusError.invalid(kind, namespace.metadata.name, policy.errors)
        }
        guard let old, policy.enforce != old.enforce, policy.enforce.name != .privileged else { return }
        if policy.enforce.minor == old.enforce.minor, policy.enforce.name <= old.enforce.name { return }
        guard !self.exemptions.namespaces.contains(namespace.metadata.name) else { return }
        let pods = try await self.stored.list(CoreV1.Pod.self, namespace: namespace.metadata.name)
        for warning in self.warnings(pods, namespace: namespace.metadata.name, level: policy.enforce) {
            attributes.notes.warn(warning)
        }
    }

    private func warnings(_ pods: [CoreV1.Pod], namespace: String, level: PodSecurityLevel) -> [String] {
        var found: [String: [String]] = [:]
        for pod in pods.prefix(Self.podsMax) {
            if let name = pod.spec.runtimeClassName, self.exemptions.runtimeClasses.contains(name) { continue }
            let violations = PodSecurityChecks.violations(PodUnderCheck(pod.metadata, pod.spec), level)
            guard !violations.isEmpty else { continue }
            found[PodSecurityViolation.reasons(violations), default: []].append(pod.metadata.name)
        }
        var warnings: [String] = []
        if pods.count > Self.podsMax {
            warnings.append(
                "new PodSecurity enforce level only checked against the first \(Self.podsMax) of \(pods.count) "
                    + "existing pods"
            )
        }
        guard !found.isEmpty else { return warnings }
        warnings.append(
            "existing pods in namespace \"\(namespace)\" violate the new PodSecurity enforce level \"\(level)\""
        )
        let lines = found.map { reasons, names in
            let others =
                switch names.count {
                case 1: ""
                case 2: " (and 1 other pod)"
                default: " (and \(names.count - 1) other pods)"
                }
            return "\(names.min() ?? "")\(others): \(reasons)"
        }
        return warnings + lines.sorted()
    }

    /// True if an update changes fields relevant to Pod Security: images, seccomp annotations or ephemeral containers.
    private static func matters(_ pod: CoreV1.Pod, _ old: CoreV1.Pod) -> Bool {
        func marks(_ pod: CoreV1.Pod) -> [String: String] {
            pod.metadata.annotations.filter { $0.key.contains(Self.seccompAnnotation) }
        }
        func images(_ pod: CoreV1.Pod) -> [String] {
            (pod.spec.initContainers + pod.spec.containers).map(\.image)
        }
        return marks(pod) != marks(old) || images(pod) != images(old)
            || pod.spec.ephemeralContainers != old.spec.ephemeralContainers
    }
}
