package import ControllerRuntime
package import Core
internal import Identity
internal import KubernetesAPI
package import KubernetesClient

/// Approves a node's request for a serving certificate that names only the node itself. Kubernetes has no such
/// controller; it lets the API server verify kubelets, which it does not do in a cluster made by kubeadm.
///
/// A node chooses its own name and writes its own addresses, so they prove nothing. A request is denied if it names
/// anything that belongs to an API server, a Service, a pod or another node. One that names what is neither the node's
/// nor anybody else's stays pending, for an administrator or another approver to decide.
package struct KubeletServingApprover: Controller {
    package static let name = "kubelet-serving-approver"

    private let reserved: ReservedNames

    /// Makes the controller.
    package init(reserved: ReservedNames) {
        self.reserved = reserved
    }

    package var watches: [Watch<ObjectKey>] {
        [
            .objects(CertificatesV1.CertificateSigningRequest.self),
            .reading(CoreV1.Service.self), .reading(CoreV1.Endpoints.self), .reading(NetworkingV1.ServiceCIDR.self),
            Watch(CoreV1.Node.resource) { change, world in
                let addresses = [change.old, change.new].map { $0.map { CoreV1.Node(underlying: $0).status.addresses } }
                guard addresses[0] != addresses[1] else { return [] }
                return world.list(CertificatesV1.CertificateSigningRequest.self)
                    .filter(\.status.conditions.isEmpty).map { ObjectKey($0.metadata) }
            },
        ]
    }

    package func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        guard var request = world.get(CertificatesV1.CertificateSigningRequest.self, key),
            request.status.conditions.isEmpty, request.spec.signerName == SignerRules.kubeletServing,
            let asked = try? CertificateRequest(pem: String(decoding: request.spec.request, as: UTF8.self)),
            SignerRules.violation(asked, request.spec) == nil, request.spec.groups.contains(SignerRules.nodes)
        else { return Reconciliation() }
        let name = SignerRules.nodeName(of: asked)
        guard request.isSent(byNode: name) else { return Reconciliation() }
        if let conflict = self.conflict(with: asked.dnsNames + asked.ipAddresses, of: name, in: world) {
            request.add(.denied, reason: "NameTaken", "\(conflict): give the node another name or address.", now: now)
        } else {
            guard let node = world.get(CoreV1.Node.self, ObjectKey(name: name)),
                asked.dnsNames.allSatisfy({ $0 == name }),
                Set(asked.ipAddresses).isSubset(of: node.status.addresses.map(\.address))
            else { return Reconciliation() }
            request.add(.approved, reason: "AutoApproved", "Auto approving kubelet serving certificate.", now: now)
        }
        return Reconciliation([Write(.updateSubresource(request.underlying, "approval")).tolerating(.notFound)])
    }

    /// The reason why a node may not have one of these DNS names and IP addresses; nil if nobody else has any of them.
    private func conflict(with names: [String], of node: String, in world: borrowing World) -> String? {
        var owners: [String: String] = [:]
        for other in world.list(CoreV1.Node.self) where other.metadata.name != node {
            for name in [other.metadata.name] + other.status.addresses.map(\.address) {
                owners[ReservedNames.canonical(name)] = "the node \(other.metadata.name)"
            }
        }
        // A control plane serves the API before its Node has an address, and after its Node was deleted.
        let servers = world.get(CoreV1.Endpoints.self, ObjectKey(namespace: "default", name: "kubernetes"))
        for address in servers?.subsets.flatMap(\.addresses) ?? [] {
            owners[ReservedNames.canonical(address.ip)] = "an API server"
        }
        var reserved = self.reserved
        reserved.ranges += world.list(NetworkingV1.ServiceCIDR.self).flatMap(\.ranges)
        for name in names {
            if let conflict = reserved.conflict(with: name) { return conflict }
            let canonical = ReservedNames.canonical(name)
            if let owner = owners[canonical] { return "\(name) belongs to \(owner)" }
            // Pods find a Service as NAME.NAMESPACE, by their DNS search path.
            let labels = canonical.split(separator: ".").map(String.init)
            guard labels.count == 2 else { continue }
            if world.get(CoreV1.Service.self, ObjectKey(namespace: labels[1], name: labels[0])) != nil {
                return "\(name) belongs to a Service"
            }
        }
        return nil
    }
}
