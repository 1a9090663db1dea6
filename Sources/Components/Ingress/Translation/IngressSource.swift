internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// One Ingress while it is translated. It is a class because copies of its kilobytes would dominate a pass.
final class IngressSource {
    /// One of `spec.rules`, or its copy for an alias.
    struct Rule {
        var host: HostPattern
        /// The field that names the host.
        var hostField: String
        var index: Int
        var paths: [NetworkingV1.HTTPIngressPath]
        /// The host of `spec.rules[index]`.
        var original: HostPattern
    }

    /// The maximum size of a rule in bytes, without its host, path, names and policy.
    private static let ruleBytes = 700

    let key: ObjectKey
    let ingress: NetworkingV1.Ingress
    let annotations: IngressAnnotations
    var policy: IngressPolicy
    var rules: [Rule]
    var size = (rules: 0, bytes: 0)

    var scopes: [RoutingScope] { [RoutingScope(namespace: self.key.namespace)] }

    /// The hosts that redirect to its own, because they differ by `www.`.
    var twins: [(twin: HostPattern, host: String)] {
        guard self.annotations.wwwField != nil else { return [] }
        let hosts = Set(self.rules.map(\.host))
        return self.rules.compactMap { rule in
            guard case .exact(let name) = rule.host, rule.host == rule.original else { return nil }
            let twin = HostPattern.exact(name.hasPrefix("www.") ? String(name.dropFirst(4)) : "www." + name)
            return twin.isValid && !hosts.contains(twin) ? (twin, name) : nil
        }
    }

    init(_ ingress: NetworkingV1.Ingress, objects: inout AnnotationObjects) {
        self.key = ObjectKey(ingress.metadata)
        self.ingress = ingress
        let className = IngressClasses.name(in: ingress) ?? ""
        self.annotations = .init(ingress.metadata.annotations, namespace: self.key.namespace, className: className)
        self.policy = IngressPolicy(self.annotations, of: ingress.metadata, objects: &objects)
        self.rules = ingress.spec.rules.enumerated().map { index, rule in
            let host = HostPattern(ingress: rule.host)
            let paths = rule.ingressRuleValue.http?.paths ?? []
            return Rule(host: host, hostField: "spec.rules[\(index)].host", index: index, paths: paths, original: host)
        }
    }

    func claim(to host: HostPattern) -> HostClaim { HostClaim(host: host, namespace: self.key.namespace) }

    /// Copies its rules for the aliases of their hosts.
    func add(_ aliases: [HostClaim: (hosts: [String], field: String)]) {
        guard !aliases.isEmpty, self.rules.count <= TableBuilder.rulesPerObjectMax else { return }
        let named = Set(self.rules.map(\.host))
        for var rule in self.rules {
            guard let (hosts, field) = aliases[self.claim(to: rule.original)] else { continue }
            for host in hosts.map(HostPattern.init(ingress:)) where !named.contains(host) {
                rule.host = host
                rule.hostField = field
                self.rules.append(rule)
            }
        }
    }

    /// Finds an upper bound on its size in the table. Each rule repeats its policy, and is on two ports.
    func measure(policyBytes: Int) {
        let spec = self.ingress.spec
        let annotations = self.annotations
        let extras = [spec.defaultBackend != nil, annotations.applicationRoot != nil, annotations.wwwField != nil].count
        { $0 }
        let counts = self.rules.map { max($0.paths.count, 1) + extras }
        let named = spec.tls.reduce(0) { $0 + max($1.hosts.isEmpty ? spec.rules.count : $1.hosts.count, 1) }
        // Aliases, and hosts that verify clients, get entries of their own.
        let certificates = named + (self.policy.clients == nil ? self.rules.count - spec.rules.count : self.rules.count)
        let rules = counts.reduce(extras, +)
        self.size = (1 + rules + certificates, 0)
        guard self.size.rules <= TableBuilder.rulesPerObjectMax else { return }
        let hosts = zip(self.rules, counts).reduce(0) { $0 + 2 * $1.0.host.domain.utf8.count * $1.1 }
        // The pattern, the rewrite and the cookie repeat the path, and may escape it.
        let paths = self.rules.lazy.flatMap(\.paths).reduce(0) {
            $0 + 2 * PublishedTable.size(ofText: $1.path) + 8 * $1.path.utf8.count
        }
        let overrides = annotations.canary?.overrides.map(\.condition)
        let copies = 2 * (overrides.map { $0.count + 2 } ?? 1) + (annotations.isPassthrough ? 1 : 0)
        let names = 3 * self.key.namespace.utf8.count + self.key.name.utf8.count
        let frame = Self.ruleBytes + names + policyBytes + (overrides.map { PublishedTable.size(of: $0) } ?? 0)
        self.size.bytes = copies * (rules * frame + hosts + paths) + certificates * (Self.ruleBytes + names)
    }
}
