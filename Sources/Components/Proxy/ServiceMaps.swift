internal import Core
internal import KubernetesClient

/// The content of the service table, updated one Service at a time. The cost of a change depends on the size of its
/// Service, not of the cluster. Pure.
struct ServiceMaps {
    private static let apiServer = ObjectKey(namespace: "default", name: "kubernetes")
    /// The endpoint count up to which TCP pickers are created in advance, so that such a Service never waits for `nft`.
    private static let presetEndpointsMax = 16
    /// The number of pickers that may be added before the unused ones are removed.
    private static let sparePickersMax = 256

    let rules: ServiceRules
    /// The chains and the declarations of the maps, as of the last `takeChanges`.
    private(set) var table: NftTable
    /// The routes that won their frontends, as of the last `takeChanges`.
    private(set) var routes: [Frontend: ServiceRoute] = [:]
    private(set) var healthChecks: [UInt16: HealthCheck] = [:]
    /// The ports of the Services that wake on request.
    private(set) var wakingServices: [ObjectKey: [ServicePort]] = [:]
    /// The UDP frontends whose conntrack entries may be stale. The caller empties it after deleting those entries.
    var unswept: Set<Frontend> = []

    private var services: [ObjectKey: [ServicePort]] = [:]
    private var claims: [Frontend: [ServiceRoute]] = [:]
    private var externalFrontends: [IPAddress: Set<Frontend>] = [:]
    private var changedFrontends: Set<Frontend> = []
    /// The reference counts of the elements that several Services may need, such as cluster addresses and hairpins.
    private var shared: [NftElement: Int] = [:]
    /// The shared elements whose counts have changed, and whether the kernel has them.
    private var changedShared: [NftElement: Bool] = [:]
    private var pickers: Set<ServiceRoute.Picker> = []
    private var pickersMax = Self.sparePickersMax

    init(_ rules: ServiceRules) {
        self.rules = rules
        self.table = rules.emptyTable
        for picker in self.presetPickers { self.add(picker) }
    }

    /// Sets the ports of a Service; none for one that is gone.
    mutating func update(_ key: ObjectKey, ports: [ServicePort]) {
        let families = self.rules.families
        let old = self.services[key] ?? []
        let new = ports.filter { families.contains($0.family) }
        guard old != new else { return }
        self.services[key] = new.isEmpty ? nil : new
        for port in old { self.count(port, by: -1) }
        for port in new { self.count(port, by: 1) }
        for route in old.flatMap(ServiceRoute.all) { self.withdraw(route) }
        for route in new.flatMap(ServiceRoute.all) { self.claim(route) }
        if key == Self.apiServer { self.changedFrontends.formUnion(Self.listeners(of: old + new)) }

        self.replace(self.rules.ownParts(of: old), with: self.rules.ownParts(of: new))
        self.wakingServices[key] = new.first?.idleTime == nil ? nil : new
        if self.wakingServices.isEmpty != (self.table.queue == nil) {
            let wanted = self.wakingServices.isEmpty ? NftTable(name: self.table.name) : self.rules.wakeParts
            self.replace(self.rules.wakeParts, with: wanted)
            self.table.queue = wanted.queue
        }

        // The port may be another Service's by now.
        for (number, check) in HealthCheck.all(for: old) where self.healthChecks[number] == check {
            self.healthChecks[number] = nil
        }
        for (number, check) in HealthCheck.all(for: new) { self.healthChecks[number] = check }
    }

    private mutating func replace(_ before: NftTable, with after: NftTable) {
        for name in before.chains.keys { self.table.chains[name] = nil }
        for name in before.collections.keys { self.table.collections[name] = nil }
        for (name, chain) in after.chains { self.table.chains[name] = chain }
        for (name, set) in after.collections { self.table.collections[name] = set }
    }

    /// The changes of elements since the last call.
    /// - Parameter isWhole: the kernel's table is not known, so all elements are wanted.
    mutating func takeChanges(isWhole: Bool) -> NftBatch {
        var batch = NftBatch()
        for frontend in isWhole ? self.changedFrontends.union(self.routes.keys) : self.changedFrontends {
            let old = self.routes[frontend]
            let new = self.winner(of: frontend)
            guard isWhole || old != new else { continue }
            self.routes[frontend] = new
            if frontend.transport == .udp, isWhole || StaleConnections.mayArise(from: old?.port, to: new?.port) {
                self.unswept.insert(frontend)
            }
            let (elements, picker) = new?.compiled ?? ([], nil)
            if let picker { self.add(picker) }
            guard !isWhole, let former = old?.compiled.elements else {
                batch.additions += elements
                continue
            }
            let kept = Set(former).intersection(elements)
            batch.removals += former.filter { !kept.contains($0) }
            batch.additions += elements.filter { !kept.contains($0) }
        }
        if isWhole {
            batch.additions += self.shared.keys
        } else {
            for (element, wasThere) in self.changedShared where wasThere != (self.shared[element] != nil) {
                if wasThere { batch.removals.append(element) } else { batch.additions.append(element) }
            }
        }
        self.changedFrontends = []
        self.changedShared = [:]
        if self.pickers.count > self.pickersMax { self.removeSparePickers() }
        return batch
    }

    // MARK: Claims

    private mutating func claim(_ route: ServiceRoute) {
        self.changedFrontends.insert(route.frontend)
        self.claims[route.frontend, default: []].append(route)
        guard route.kind == .external, let address = route.frontend.address else { return }
        self.externalFrontends[address, default: []].insert(route.frontend)
    }

    private mutating func withdraw(_ route: ServiceRoute) {
        self.changedFrontends.insert(route.frontend)
        self.claims[route.frontend]?.removeAll { $0.port.owner == route.port.owner }
        guard self.claims[route.frontend]?.isEmpty == true else { return }
        self.claims[route.frontend] = nil
        guard let address = route.frontend.address else { return }
        self.externalFrontends[address]?.remove(route.frontend)
        if self.externalFrontends[address]?.isEmpty == true { self.externalFrontends[address] = nil }
    }

    /// Returns the route that gets a frontend. A Service's author can write any external address, so such an address
    /// never captures a cluster IP or the API server's own endpoints. Among equal claims the first name wins, so that
    /// all nodes agree.
    private func winner(of frontend: Frontend) -> ServiceRoute? {
        self.claims[frontend]?.lazy.filter { route in
            guard route.kind == .external, let address = frontend.address else { return true }
            return self.shared[Self.element(forClusterAddress: address)] == nil
                && !Self.listeners(of: self.services[Self.apiServer] ?? []).contains(frontend)
        }.min { $0.port.owner < $1.port.owner }
    }

    private static func listeners(of ports: [ServicePort]) -> [Frontend] {
        ports.flatMap(\.endpoints).map {
            Frontend(family: $0.address.family, address: $0.address, transport: .tcp, port: $0.port)
        }
    }

    // MARK: Shared elements

    private static func element(forClusterAddress address: IPAddress) -> NftElement {
        NftElement(collection: ServiceCollection.clusterAddresses.name(in: address.family), key: address.bytes)
    }

    private mutating func count(_ port: ServicePort, by step: Int) {
        self.count(Self.element(forClusterAddress: port.clusterAddress), by: step)
        self.changedFrontends.formUnion(self.externalFrontends[port.clusterAddress] ?? [])
        let hairpins = ServiceCollection.hairpins.name(in: port.family)
        for endpoint in port.endpoints where endpoint.isLocal {
            self.count(NftElement(collection: hairpins, key: endpoint.address.bytes + endpoint.address.bytes), by: step)
        }
        guard port.idleTime != nil else { return }
        let watched = ServiceRules.watchedEndpoints(in: port.family)
        for endpoint in port.endpoints {
            self.count(NftElement(collection: watched, key: endpoint.address.bytes + endpoint.port.nftField), by: step)
        }
    }

    private mutating func count(_ element: NftElement, by step: Int) {
        let count = self.shared[element] ?? 0
        if self.changedShared[element] == nil { self.changedShared[element] = count > 0 }
        self.shared[element] = count + step > 0 ? count + step : nil
    }

    // MARK: Pickers

    private var presetPickers: [ServiceRoute.Picker] {
        self.rules.families.flatMap { family in
            (1...Self.presetEndpointsMax).map { .init(family: family, transport: .tcp, kind: .clusterIP, count: $0) }
        }
    }

    private mutating func add(_ picker: ServiceRoute.Picker) {
        if self.pickers.insert(picker).inserted { self.table.chains[picker.name] = self.rules.chain(of: picker) }
    }

    private mutating func removeSparePickers() {
        let used = Set(self.routes.values.compactMap(\.compiled.picker) + self.presetPickers)
        for picker in self.pickers.subtracting(used) { self.table.chains[picker.name] = nil }
        self.pickers = used
        self.pickersMax = used.count + Self.sparePickersMax
    }
}
