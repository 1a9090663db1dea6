internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// The hosts and Services of the Ingresses that restrict access, but have no room in the routing table.
///
/// Their requests go to the rules of shorter paths or wider hosts instead. There is no room for rules that would
/// prevent that, so those other rules are closed if they lead to the same Service.
struct OmittedGuards {
    private var ingresses: [ObjectKey: [HostPattern: ObjectKey]] = [:]

    /// Notes an Ingress that is left out.
    mutating func add(_ source: IngressSource) {
        guard source.policy.isGuarded else { return }
        for rule in source.rules {
            let hosts = [rule.host, .any] + rule.host.wildcards.prefix(1)
            for name in Set(rule.paths.compactMap(\.backend.service?.name)) {
                let service = ObjectKey(namespace: source.key.namespace, name: name)
                for host in hosts { self.ingresses[service, default: [:]][host] = source.key }
            }
        }
    }

    /// Closes the entries that could get their requests, and returns the problems of those entries' Ingresses.
    func close(_ entries: inout [IngressEntry]) -> [(ObjectKey, FieldProblem)] {
        guard !self.ingresses.isEmpty else { return [] }
        var problems: [(ObjectKey, FieldProblem)] = []
        for (index, entry) in entries.enumerated() where !entry.path.isChallenge {
            guard case .service(let service) = entry.action.target,
                let other = self.ingresses[ObjectKey(namespace: service.namespace, name: service.name)]?[entry.host]
            else { continue }
            entries[index].action = RoutingAction(target: .status(503))
            let text =
                "requests for the Service \(service.name) get 503 until the Ingress \(other), which restricts access "
                + "to it, is served; see its events"
            problems.append((entry.owner, FieldProblem("GuardNotServed", at: "spec.rules", text)))
        }
        return problems
    }
}
