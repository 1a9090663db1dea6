internal import ControllerRuntime
internal import Core
internal import KubernetesAPI
internal import KubernetesClient

/// The addresses that a Service gets, and the reasons why it gets no more.
struct AddressGrant {
    private static let problemsToldMax = 8

    let service: CoreV1.Service
    let source: BalancerAddressSource
    /// The digest of the request to a pool that this answers.
    var requestDigest: String?
    var addresses: [IPAddress] = []
    var problems: [String] = []

    /// Returns the write that records the grant in the Service's status; nil if the status is up to date.
    func write(now: Instant) -> Write? {
        var updated = self.service
        updated.status.loadBalancer.ingress = self.addresses.map(self.ingress)
        let former = self.service.status.conditions.first { $0.type == self.source.rawValue }
        let condition = self.condition(after: former, now: now)
        let ownership = StatusOwnership(self.service)
        let conditions = [condition, ownership.condition(for: self.addresses, now: now), self.record(now: now)]
        if !conditions.allSatisfy(updated.status.conditions.contains) {
            updated.status.conditions = ownership.withoutConditions.status.conditions + conditions
        }
        guard updated.status != self.service.status else { return nil }
        var write = Write.updateStatus(updated).tolerating(.notFound)
        write.onSuccess = self.event(after: former, problems: condition.message)
        return write
    }

    /// Returns the condition that says which request the pool has answered, or which ports on the nodes are taken.
    private func record(now: Instant) -> MetaV1.Condition {
        let type = self.source == .pool ? AddressRequest.conditionType : CoreV1.Service.ownPortsCondition
        let former = self.service.status.conditions.first { $0.type == type }
        var record = former ?? MetaV1.Condition { $0.lastTransitionTime = MetaV1.Time(now) }
        record.type = type
        record.status = .true
        record.reason = "Answered"
        record.message = self.requestDigest ?? self.takenPorts
        return record
    }

    private var takenPorts: String {
        let ports = self.addresses.isEmpty ? self.service.ownPorts : Array(self.service.spec.ports)
        return ports.map(\.numberAndProtocol).joined(separator: " ")
    }

    private func ingress(at address: IPAddress) -> CoreV1.LoadBalancerIngress {
        CoreV1.LoadBalancerIngress {
            $0.ip = address.description
            $0.ipMode = .vip
            guard self.source == .nodes else { return }
            $0.ports = self.service.spec.ports.map { port in
                CoreV1.PortStatus {
                    $0.port = port.port
                    $0.protocol = port.protocol
                }
            }
        }
    }

    private func condition(after former: MetaV1.Condition?, now: Instant) -> MetaV1.Condition {
        let problems = self.problems.abridged(to: Self.problemsToldMax)
        var conditions = former.map { [$0] } ?? []
        conditions.set(
            self.source.rawValue,
            to: !self.addresses.isEmpty,
            reason: !self.addresses.isEmpty ? "Assigned" : problems.isEmpty ? "Pending" : "Unavailable",
            message: problems.joined(separator: "; "),
            now: now
        )
        return conditions[0]
    }

    /// Returns the event for this grant, in the wording of Kubernetes' service controller.
    private func event(after former: MetaV1.Condition?, problems: String) -> EventNote? {
        func note(_ reason: String, _ message: String) -> EventNote {
            EventNote(
                object: self.service,
                type: problems.isEmpty ? .normal : .warning,
                reason: reason,
                message: message
            )
        }
        guard problems.isEmpty else {
            let message = "Error syncing load balancer: \(problems)"
            return problems == former?.message ? nil : note("SyncLoadBalancerFailed", message)
        }
        if self.addresses.isEmpty {
            let reason = self.source == .nodes ? ": waiting for the nodes to report whether its ports are free" : ""
            return note("EnsuringLoadBalancer", "Ensuring load balancer" + reason)
        }
        if self.source == .pool, let lost = self.service.ingressAddresses.first(where: { !self.addresses.contains($0) })
        {
            let addresses = self.addresses.map(\.description).joined(separator: ", ")
            return note("UpdatedLoadBalancer", "Moved load balancer from \(lost) to \(addresses)")
        }
        return former?.status == .true && self.source == .nodes
            ? note("UpdatedLoadBalancer", "Updated load balancer with new hosts")
            : note("EnsuredLoadBalancer", "Ensured load balancer")
    }
}
