internal import Core
internal import KubernetesAPI
internal import Wire

/// Allocates and releases the cluster IPs and node ports of Services.
///
/// An update's new allocations are recorded with the write. The ones it gives up are released only after the write is
/// stored, because until then the stored Service still has them.
struct ServiceAllocation: AdmissionStep {
    static let none = "None"

    /// The cluster IPs of one family.
    struct Pool: Sendable {
        let range: ClusterIPRange
        let allocator: NumberAllocator
    }

    /// The pools of one or two IP families; the first is the default for a Service that names no family.
    let pools: [Pool]
    /// The node port range.
    let ports: ClosedRange<Int>
    let portAllocator: NumberAllocator

    func admit(_ attributes: inout AdmissionAttributes) async throws {
        guard attributes.operation != .delete, attributes.isOn(CoreV1.Service.self) else { return }
        let old = attributes.old.map { CoreV1.Service(underlying: $0) }
        var service = CoreV1.Service(underlying: attributes.object)
        if let old { ServiceRetention.apply(to: &service, from: old) }
        try await self.setAddresses(&service, old: old, attributes: &attributes)
        try await self.setNodePorts(&service, old: old, attributes: &attributes)
        try await self.setHealthCheckPort(&service, old: old, attributes: &attributes)
        attributes.object = service.underlying
    }

    func undo(_ attributes: AdmissionAttributes) async {
        await self.giveBack(attributes.serviceNumbers)
    }

    func settle(_ attributes: AdmissionAttributes) async {
        guard let old = attributes.old(as: CoreV1.Service.self) else { return }
        let isGone = attributes.operation == .delete
        let held = isGone ? ServiceNumbers() : self.numbers(of: CoreV1.Service(underlying: attributes.object))
        await self.giveBack(self.numbers(of: old).subtracting(held))
    }

    func numbers(of service: CoreV1.Service) -> ServiceNumbers {
        var numbers = ServiceNumbers()
        let addresses = service.spec.type == .externalName ? [] : [service.spec.clusterIP] + service.spec.clusterIPs
        for pool in self.pools {
            numbers.addresses[pool.range.family] = Set(addresses.compactMap(pool.range.index(of:)))
        }
        for port in service.spec.ports.map(\.nodePort) + [service.spec.healthCheckNodePort]
        where self.ports.contains(Int(port)) {
            numbers.ports.insert(Int(port) - self.ports.lowerBound)
        }
        return numbers
    }

    static func invalid(_ service: CoreV1.Service, _ error: FieldError) -> StatusError {
        .invalid(GroupKind(group: "", kind: "Service"), service.metadata.name, [error])
    }

    private func setAddresses(
        _ service: inout CoreV1.Service,
        old: CoreV1.Service?,
        attributes: inout AdmissionAttributes
    ) async throws {
        guard service.spec.type != .externalName else { return }
        if service.spec.clusterIPs.isEmpty, !service.spec.clusterIP.isEmpty {
            service.spec.clusterIPs = [service.spec.clusterIP]
        }
        try self.setFamilies(of: &service, old: old?.spec)
        guard service.spec.clusterIP != Self.none else { return }
        // Validation rejects changes to existing addresses.
        let heldCount = old?.spec.clusterIPs.count ?? 0
        guard old?.spec.clusterIP != Self.none, service.spec.ipFamilies.count > heldCount else { return }
        var asked = service
        asked.spec.clusterIPs += service.spec.ipFamilies.dropFirst(service.spec.clusterIPs.count).map { _ in "" }
        service.spec.clusterIPs = asked.spec.clusterIPs
        for (place, family) in service.spec.ipFamilies.enumerated().dropFirst(heldCount) {
            guard let pool = self.pool(of: family) else { continue }
            let index = try await self.take(place, of: asked, from: pool, isDryRun: attributes.isDryRun)
            if !attributes.isDryRun { attributes.serviceNumbers.addresses[pool.range.family] = [index] }
            if asked.spec.clusterIPs[place].isEmpty { service.spec.clusterIPs[place] = pool.range.address(at: index) }
        }
        service.spec.clusterIP = service.spec.clusterIPs[0]
    }

    func pool(of family: CoreV1.IPFamily) -> Pool? { self.pools.first { $0.range.family.inService == family } }

    /// Allocates the address at index `place` of the Service's `clusterIPs`, or any free one if that entry is empty.
    private func take(_ place: Int, of service: CoreV1.Service, from pool: Pool, isDryRun: Bool) async throws -> Int {
        let wanted = service.spec.clusterIPs[place]
        func refuse(_ cause: String) -> StatusError {
            let shown = BadValue.raw(GoSyntax.list(service.spec.clusterIPs))
            return Self.invalid(
                service,
                .invalid("spec.clusterIPs", shown, "failed to allocate IP \(wanted): \(cause)")
            )
        }
        do {
            if wanted.isEmpty { return try await pool.allocator.allocate(isDryRun: isDryRun) }
            guard let index = pool.range.index(of: wanted) else {
                throw refuse(
                    "the provided IP (\(wanted)) is not in the valid range. "
                        + "The range of valid IPs is \(pool.range.text)"
                )
            }
            try await pool.allocator.allocate(index, isDryRun: isDryRun)
            return index
        } catch NumberAllocator.Failure.exhausted {
            throw StatusError.internalError("failed to allocate a serviceIP: range is full")
        } catch NumberAllocator.Failure.taken {
            throw refuse("provided IP is already allocated")
        }
    }

    /// Releases the numbers. If that fails, the repair loop later finds them leaked.
    private func giveBack(_ numbers: ServiceNumbers) async {
        for pool in self.pools {
            for index in numbers.addresses[pool.range.family]?.sorted() ?? [] {
                try? await pool.allocator.release(index)
            }
        }
        for index in numbers.ports.sorted() { try? await self.portAllocator.release(index) }
    }
}
