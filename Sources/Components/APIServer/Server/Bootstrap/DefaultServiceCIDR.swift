internal import Core
internal import KubernetesAPI

/// The ServiceCIDR `kubernetes`, which has the ranges of `--service-cluster-ip-range`.
struct DefaultServiceCIDR: Sendable {
    private typealias ServiceCIDR = NetworkingV1.ServiceCIDR

    /// The stored ServiceCIDR has other ranges than the flag. It stays in force, since Services have its addresses.
    struct Mismatch: Error, CustomStringConvertible {
        let description: String
    }

    let service: ResourceService
    let cidrs: [String]

    /// Creates the ServiceCIDR, adds the range of a second IP family, and marks it ready. Throws `Mismatch`.
    func keep() async throws {
        let name = ServiceCIDR.defaultName
        try await self.service.ensure(
            ServiceCIDR {
                $0.metadata.name = name
                $0.spec.cidrs = self.cidrs
            }
        )
        guard let present = try await self.service.stored.find(ServiceCIDR.self, name: name),
            present.metadata.deletionTimestamp == nil
        else { return }
        guard self.cidrs.starts(with: present.spec.cidrs) else {
            throw Mismatch(
                description: "the ServiceCIDR \(name) has \(present.spec.cidrs), but --service-cluster-ip-range is "
                    + "\(self.cidrs): change the flag, or add a ServiceCIDR with the former ranges and delete this one"
            )
        }
        if present.spec.cidrs != self.cidrs { try await self.change { $0.spec.cidrs = self.cidrs } }
        guard present.readiness == nil else { return }
        try await self.change("status") {
            $0.setReady(true, message: "Kubernetes default Service CIDR is ready", now: self.service.clock.now())
        }
    }

    private func change(_ part: String = "", _ edit: @escaping @Sendable (inout ServiceCIDR) -> Void) async throws {
        let name = ServiceCIDR.defaultName
        let call = try self.service.internalCall(ServiceCIDR.self, namespace: "", name: name, subresource: part)
        _ = try await self.service.change(call) { old in
            var changed = ServiceCIDR(underlying: old)
            edit(&changed)
            return changed.underlying
        }
    }
}
