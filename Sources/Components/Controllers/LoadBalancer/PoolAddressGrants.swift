internal import Core
internal import KubernetesAPI
internal import KubernetesClient

/// Allocates a pool: one address of each family to a Service, which keeps it for as long as it fits.
struct PoolAddressGrants {
    /// The users of each address.
    private struct Allocations {
        /// The limit on the Services at one address, each of which is compared with all others.
        private static let sharersMax = 100

        /// The nodes, and the Services that have the address from somewhere else.
        var outsiders: [IPAddress: String] = [:]
        private(set) var holders: [IPAddress: [AddressRequest]] = [:]
        private(set) var bySharingKey: [String: [IPAddress]] = [:]

        /// Returns the reason why a Service cannot have an address; nil if it can.
        func conflict(of request: AddressRequest, at address: IPAddress) -> String? {
            if let user = self.outsiders[address], user != request.title { return "is in use by \(user)" }
            guard let holders = self.holders[address], !self.holds(request, address) else { return nil }
            guard holders.count < Self.sharersMax else { return "is shared by \(Self.sharersMax) Services already" }
            return holders.lazy.compactMap { request.conflict(with: $0, at: address) }.first
        }

        mutating func give(_ address: IPAddress, to request: AddressRequest) {
            if self.holders[address] == nil, let key = request.sharingKey {
                self.bySharingKey[key, default: []].append(address)
            }
            if !self.holds(request, address) { self.holders[address, default: []].append(request) }
        }

        private func holds(_ request: AddressRequest, _ address: IPAddress) -> Bool {
            self.holders[address]?.contains { $0.title == request.title } ?? false
        }
    }

    let pool: AddressPool
    let nodes: [BalancerNode]
    /// All Services that can be reached from outside.
    let exposed: [CoreV1.Service]

    /// - Parameter services: the oldest first.
    func grants(for services: [CoreV1.Service]) -> [AddressGrant] {
        let requests = services.map(AddressRequest.init)
        // An address is free only once the status that names it has been rewritten.
        var allocations = Allocations()
        // A changed request comes last, so that nobody can push another Service off an address that they share.
        let byIsUnchanged = Dictionary(grouping: requests, by: \.isUnchanged)
        for request in byIsUnchanged[true, default: []] + byIsUnchanged[false, default: []] {
            for address in request.service.ingressAddresses where allocations.conflict(of: request, at: address) == nil
            {
                allocations.give(address, to: request)
            }
        }
        for service in self.exposed {
            let addresses = service.spec.externalIPs.compactMap { IPAddress($0) } + service.ingressAddresses
            for address in addresses where allocations.holders[address] == nil {
                allocations.outsiders[address] = service.title
            }
        }
        for node in self.nodes {
            // Any other node could name a Service's address, to have it taken away.
            for address in node.addresses where node.isTrusted || allocations.holders[address] == nil {
                allocations.outsiders[address] = "node \(node.name)"
            }
        }
        let named = Set(requests.flatMap(\.addresses))
        return requests.map { self.grant($0, allocations: &allocations, named: named) }
    }

    private func grant(_ request: AddressRequest, allocations: inout Allocations, named: Set<IPAddress>) -> AddressGrant
    {
        let service = request.service
        let families = request.service.spec.ipFamilies
        var grant = AddressGrant(service: service, source: .pool, requestDigest: request.digest)
        let rejections = request.addresses.compactMap { address in
            self.rejection(of: address, to: request, allocations: allocations).map { "\(address) \($0)" }
        }
        if let problem = request.mistake ?? rejections.first {
            grant.problems = ["\(request.field): \(problem)"]
            return grant
        }
        let shared = request.sharingKey.flatMap { allocations.bySharingKey[$0] } ?? []
        for family in families {
            let all = self.pool.addresses(isIPv4: family == .ipv4)
            let preferred = [request.addresses, service.ingressAddresses, shared].joined().first {
                $0.family.inService == family && self.rejection(of: $0, to: request, allocations: allocations) == nil
            }
            let address =
                preferred
                ?? all.first {
                    allocations.holders[$0] == nil && allocations.outsiders[$0] == nil && !named.contains($0)
                }
            if let address {
                allocations.give(address, to: request)
                grant.addresses.append(address)
            } else if all.contains(where: { _ in true }) {
                grant.problems.append(
                    "status.loadBalancer: the pool has no free \(family) address; enlarge loadBalancers.pool"
                )
            } else if families.count == 1 || service.spec.ipFamilyPolicy == .requireDualStack {
                grant.problems.append("spec.ipFamilies: the pool has no \(family) range")
            }
        }
        return grant
    }

    private func rejection(of address: IPAddress, to request: AddressRequest, allocations: Allocations) -> String? {
        self.pool.contains(address) ? allocations.conflict(of: request, at: address) : "is not in the pool \(self.pool)"
    }
}

extension CoreV1.Service {
    /// The Service as messages name it.
    var title: String { "service \(self.metadata.namespace)/\(self.metadata.name)" }

    var ingressAddresses: [IPAddress] { self.status.loadBalancer.ingress.compactMap { IPAddress($0.ip) } }
}
