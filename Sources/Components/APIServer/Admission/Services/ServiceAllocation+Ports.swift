internal import KubernetesAPI

/// The allocation of node ports.
extension ServiceAllocation {
    func setNodePorts(
        _ service: inout CoreV1.Service,
        old: CoreV1.Service?,
        attributes: inout AdmissionAttributes
    ) async throws {
        guard service.spec.hasNodePorts else { return }
        let held = Set(old?.spec.ports.map(\.nodePort) ?? [])
        // One number may serve several protocols of the same port.
        var own = held
        var byPort: [Int32: Int32] = [:]
        if old == nil {
            for port in service.spec.ports where port.nodePort != 0 && byPort[port.port] == nil {
                byPort[port.port] = port.nodePort
            }
        }
        var ports = service.spec.ports
        for (index, port) in service.spec.ports.enumerated() {
            if port.nodePort == 0 {
                guard service.spec.wantsNodePorts else { continue }
                if let shared = byPort[port.port] {
                    ports[index].nodePort = shared
                    continue
                }
                let number = try await self.freePort("nodePort", &attributes)
                ports[index].nodePort = number
                own.insert(number)
                if old == nil { byPort[port.port] = number }
            } else if own.insert(port.nodePort).inserted {
                guard let cause = try await self.take(port.nodePort, &attributes) else { continue }
                let path = FieldPath("spec.ports").index(index).child("nodePort")
                throw Self.invalid(service, .invalid(path, .integer(Int(port.nodePort)), cause))
            }
        }
        service.spec.ports = ports
    }

    /// Sets the `healthCheckNodePort`, at which load balancers ask a node whether it has endpoints of the Service.
    func setHealthCheckPort(
        _ service: inout CoreV1.Service,
        old: CoreV1.Service?,
        attributes: inout AdmissionAttributes
    ) async throws {
        let path = FieldPath("spec.healthCheckNodePort")
        let wanted = service.spec.healthCheckNodePort
        guard service.spec.needsHealthCheck else {
            guard wanted == 0 else {
                let detail = "may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'"
                throw Self.invalid(service, .invalid(path, .integer(Int(wanted)), detail))
            }
            return
        }
        if let old, old.spec.needsHealthCheck, old.spec.healthCheckNodePort != 0 {
            guard wanted == old.spec.healthCheckNodePort else {
                throw Self.invalid(service, .forbidden(path, "field is immutable"))
            }
            return
        }
        guard wanted != 0 else {
            service.spec.healthCheckNodePort = try await self.freePort("HealthCheck NodePort 0", &attributes)
            return
        }
        guard let cause = try await self.take(wanted, &attributes) else { return }
        throw StatusError.internalError("failed to allocate requested HealthCheck NodePort \(wanted): \(cause)")
    }

    /// Allocates a specific node port. Returns the reason if that is not possible, and nil on success.
    private func take(_ port: Int32, _ attributes: inout AdmissionAttributes) async throws -> String? {
        guard self.ports.contains(Int(port)) else {
            let range = "\(self.ports.lowerBound)-\(self.ports.upperBound)"
            return "provided port is not in the valid range. The range of valid ports is \(range)"
        }
        let number = Int(port) - self.ports.lowerBound
        do {
            try await self.portAllocator.allocate(number, isDryRun: attributes.isDryRun)
        } catch NumberAllocator.Failure.taken {
            return "provided port is already allocated"
        }
        if !attributes.isDryRun { attributes.serviceNumbers.ports.insert(number) }
        return nil
    }

    /// Allocates any free node port.
    private func freePort(_ what: String, _ attributes: inout AdmissionAttributes) async throws -> Int32 {
        do {
            let number = try await self.portAllocator.allocate(isDryRun: attributes.isDryRun)
            if !attributes.isDryRun { attributes.serviceNumbers.ports.insert(number) }
            return Int32(number + self.ports.lowerBound)
        } catch NumberAllocator.Failure.exhausted {
            throw StatusError.internalError("failed to allocate a \(what): range is full")
        }
    }
}
