internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// Allocates a pool: one address of each family to a Service, which keeps it for as long as it fits.
struct PoolAddressGrants {
    let pool: AddressPool
    let nodes: [BalancerNode]
    /// All Services that can be reached from outside.
    let exposed: [CoreV1.Service]

    /// - Parameter services: the oldest first.
    func grants(for services: [CoreV1.Service]) -> [AddressGrant] {
        // An address is free only once the status that names it has been rewritten.
        var users: [IPAddress: String] = [:]
        for service in self.exposed {
            for address in service.spec.externalIPs.compactMap({ IPAddress($0) }) { users[address] = service.title }
        }
        for service in self.exposed + services.reversed() {
            for address in service.ingressAddresses { users[address] = service.title }
        }
        for node in self.nodes {
            for address in node.addresses { users[address] = "node \(node.name)" }
        }
        let requested = Set(services.compactMap { IPAddress($0.spec.loadBalancerIP) })
        return services.map { self.grant(for: $0, users: &users, requested: requested) }
    }

    private func grant(
        for service: CoreV1.Service,
        users: inout [IPAddress: String],
        requested: Set<IPAddress>
    ) -> AddressGrant {
        var grant = AddressGrant(service: service, source: .pool)
        let (text, families) = (service.spec.loadBalancerIP, service.spec.ipFamilies)
        let wish = IPAddress(text)
        if !text.isEmpty, let problem = self.problem(withWish: wish, of: service, users: users) {
            grant.problems = ["spec.loadBalancerIP: \(text) \(problem)"]
            return grant
        }
        for family in families {
            let all = self.pool.addresses(isIPv4: family == .ipv4)
            let kept = service.ingressAddresses.filter { self.pool.contains($0) && users[$0] == service.title }
            let address =
                ([wish].compactMap(\.self) + kept).first { $0.family.inService == family }
                ?? all.first { users[$0] == nil && !requested.contains($0) }
            if let address {
                users[address] = service.title
                grant.addresses.append(address)
            } else if all.contains(where: { _ in true }) {
                grant.problems.append("the pool has no free \(family) address")
            } else if families.count == 1 || service.spec.ipFamilyPolicy == .requireDualStack {
                grant.problems.append("spec.ipFamilies: the pool has no \(family) range")
            }
        }
        return grant
    }

    private func problem(withWish wish: IPAddress?, of service: CoreV1.Service, users: [IPAddress: String]) -> String? {
        guard let wish else { return "is not an IP address" }
        guard service.spec.ipFamilies.contains(wish.family.inService) else {
            return "is not of the Service's IP families"
        }
        guard self.pool.contains(wish) else { return "is not in the pool \(self.pool)" }
        return users[wish].flatMap { $0 == service.title ? nil : "is in use by \($0)" }
    }
}

extension CoreV1.Service {
    /// The Service as messages name it.
    var title: String { "service \(self.metadata.namespace)/\(self.metadata.name)" }

    fileprivate var ingressAddresses: [IPAddress] { self.status.loadBalancer.ingress.compactMap { IPAddress($0.ip) } }
}
