internal import Core
internal import KubernetesAPI

/// Allocates and releases the cluster IPs and node ports of Services.
///
/// An update's new allocations are recorded with the write. The ones it gives up are released only after the write is
/// stored, because until then the stored Service still has them.
struct ServiceAllocation: AdmissionStep {
    static let none = "None"

    let addresses: ClusterIPAllocator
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
        await self.giveBack(attributes.serviceNumbers, of: attributes.object)
    }

    func settle(_ attributes: AdmissionAttributes) async {
        guard let old = attributes.old(as: CoreV1.Service.self) else { return }
        let isGone = attributes.operation == .delete
        let held = isGone ? ServiceNumbers() : self.numbers(of: CoreV1.Service(underlying: attributes.object))
        await self.giveBack(self.numbers(of: old).subtracting(held), of: old.underlying)
    }

    func numbers(of service: CoreV1.Service) -> ServiceNumbers {
        var numbers = ServiceNumbers(addresses: service.clusterAddresses)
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
            guard let family = self.defaultRange(of: family)?.family else { continue }
            let address = try await self.take(place, of: asked, in: family, isDryRun: attributes.isDryRun)
            if !attributes.isDryRun { attributes.serviceNumbers.addresses.insert(address) }
            if asked.spec.clusterIPs[place].isEmpty { service.spec.clusterIPs[place] = address.description }
        }
        service.spec.clusterIP = service.spec.clusterIPs[0]
    }

    func defaultRange(of family: CoreV1.IPFamily) -> CIDR? {
        self.addresses.defaults.first { $0.family.inService == family }
    }

    /// Allocates the address at index `place` of the Service's `clusterIPs`, or any free one if that entry is empty.
    private func take(
        _ place: Int,
        of service: CoreV1.Service,
        in family: IPFamily,
        isDryRun: Bool
    ) async throws -> IPAddress {
        let wanted = service.spec.clusterIPs[place]
        do {
            guard let address = IPAddress(wanted) else {
                return try await self.addresses.allocate(in: family, to: service.metadata, isDryRun: isDryRun)
            }
            try await self.addresses.allocate(address, to: service.metadata, isDryRun: isDryRun)
            return address
        } catch let failure as ClusterIPAllocator.Failure {
            let name = GoSyntax.quoted(service.metadata.name)
            let cause = failure.rawValue
            guard failure != .exhausted else {
                throw StatusError.internalError("failed to allocate a serviceIP for Service \(name): \(cause)")
            }
            let detail = "failed to allocate IP \(wanted): \(cause)"
            throw Self.invalid(service, .invalid("spec.clusterIPs", .list(service.spec.clusterIPs), detail))
        }
    }

    /// Releases the numbers. If that fails, the repair loop later finds them leaked.
    private func giveBack(_ numbers: ServiceNumbers, of service: Message) async {
        for address in numbers.addresses { try? await self.addresses.release(address, of: service.objectMeta) }
        for index in numbers.ports.sorted() { try? await self.portAllocator.release(index) }
    }
}
