internal import KubernetesAPI
internal import Wire

/// Gives services their cluster addresses and node ports, and takes them back.
///
/// What an update takes is noted with the write; what it gives up is free once the write is stored, and not before:
/// until then the stored service still has it.
struct ServiceAllocation: AdmissionStep {
    static let none = "None"

    let addresses: ClusterIPRange
    /// The numbers that ports may have on the nodes.
    let ports: ClosedRange<Int>
    let addressAllocator: NumberAllocator
    let portAllocator: NumberAllocator

    func admit(_ attributes: inout AdmissionAttributes) async throws {
        guard attributes.operation != .delete, attributes.isOn(CoreV1.Service.self) else { return }
        let old = attributes.old.map { CoreV1.Service(underlying: $0) }
        var service = CoreV1.Service(underlying: attributes.object)
        if let old { ServiceRetention.apply(to: &service, from: old) }
        try await self.setAddress(&service, old: old, attributes: &attributes)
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
        if service.spec.type != "ExternalName", let index = self.addresses.index(of: service.spec.clusterIP) {
            numbers.addresses.insert(index)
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

    private func setAddress(
        _ service: inout CoreV1.Service,
        old: CoreV1.Service?,
        attributes: inout AdmissionAttributes
    ) async throws {
        if service.spec.type == "ExternalName" {
            service.spec.clusterIP = ""
            service.spec.clusterIPs = []
            service.spec.ipFamilies = []
            service.spec.ipFamilyPolicy = nil
            return
        }
        if service.spec.clusterIP.isEmpty, let first = service.spec.clusterIPs.first { service.spec.clusterIP = first }
        try Self.setFamilies(of: &service)
        let wanted = service.spec.clusterIP
        if wanted.isEmpty {
            let index = try await self.freeAddress(isDryRun: attributes.isDryRun)
            if !attributes.isDryRun { attributes.serviceNumbers.addresses.insert(index) }
            service.spec.clusterIP = self.addresses.address(at: index)
        } else if wanted != Self.none, old == nil || old?.spec.type == "ExternalName" {
            // An address that is there may not change, which validation says.
            try await self.takeAddress(wanted, service: service, attributes: &attributes)
        }
        if service.spec.clusterIPs.isEmpty { service.spec.clusterIPs = [service.spec.clusterIP] }
    }

    private func freeAddress(isDryRun: Bool) async throws -> Int {
        do {
            return try await self.addressAllocator.allocate(isDryRun: isDryRun)
        } catch NumberAllocator.Failure.exhausted {
            throw StatusError.internalError("failed to allocate a serviceIP: range is full")
        }
    }

    private func takeAddress(
        _ wanted: String,
        service: CoreV1.Service,
        attributes: inout AdmissionAttributes
    ) async throws {
        let shown = BadValue.raw("[]string{\"\(wanted)\"}")
        func refuse(_ cause: String) -> StatusError {
            Self.invalid(service, .invalid("spec.clusterIPs", shown, "failed to allocate IP \(wanted): \(cause)"))
        }
        guard let index = self.addresses.index(of: wanted) else {
            throw refuse(
                "the provided IP (\(wanted)) is not in the valid range. "
                    + "The range of valid IPs is \(self.addresses.text)"
            )
        }
        do {
            try await self.addressAllocator.allocate(index, isDryRun: attributes.isDryRun)
        } catch NumberAllocator.Failure.taken {
            throw refuse("provided IP is already allocated")
        }
        if !attributes.isDryRun { attributes.serviceNumbers.addresses.insert(index) }
    }

    /// A number that cannot be given back now is found leaked later.
    private func giveBack(_ numbers: ServiceNumbers) async {
        for index in numbers.addresses.sorted() { try? await self.addressAllocator.release(index) }
        for index in numbers.ports.sorted() { try? await self.portAllocator.release(index) }
    }
}
