package import Core
internal import Identity
internal import KubernetesAPI
package import KubernetesClient
internal import Wire

/// Approves a node's request for a serving certificate that names only the node itself. Kubernetes has no such
/// controller; it lets the API server verify kubelets, which it does not do in a cluster made by kubeadm.
///
/// A node chooses its own name and addresses, and the same CA vouches for the API server. So a request stays pending
/// if it names anything that belongs to the API server, a Service, a pod or another node.
package struct KubeletServingApprover: Controller {
    package static let name = "kubelet-serving-approver"

    private let reservedNames: Set<String>
    private let reservedRanges: [CIDR]

    /// - Parameters:
    ///   - reservedNames: the DNS names and IP addresses in the API server's certificate.
    ///   - reservedRanges: the ranges of pods and Services.
    package init(reservedNames: Set<String>, reservedRanges: [CIDR]) {
        self.reservedNames = reservedNames
        self.reservedRanges = reservedRanges
    }

    package var watches: [Watch<ObjectKey>] {
        [
            .objects(CertificatesV1.CertificateSigningRequest.self),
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
            SignerRules.fault(asked, request.spec) == nil, request.spec.username == asked.commonName,
            request.spec.groups.contains(SignerRules.nodes)
        else { return Reconciliation() }
        let name = String(asked.commonName.dropFirst(SignerRules.nodePrefix.count))
        guard let node = world.get(CoreV1.Node.self, ObjectKey(name: name)) else { return Reconciliation() }
        let others = world.list(CoreV1.Node.self).filter { $0.metadata.name != name }
        let taken = self.reservedNames.union(others.flatMap(\.status.addresses).map(\.address))
        guard taken.isDisjoint(with: asked.dnsNames + asked.ipAddresses),
            asked.dnsNames.allSatisfy({ $0 == name && !$0.split(separator: ".").contains("svc") }),
            asked.ipAddresses.allSatisfy({ self.isOwn($0, of: node) })
        else { return Reconciliation() }
        request.add("Approved", reason: "AutoApproved", "Auto approving kubelet serving certificate.", now: now)
        return Reconciliation([Write(.updateSubresource(request.underlying, "approval")).tolerating(.notFound)])
    }

    private func isOwn(_ text: String, of node: CoreV1.Node) -> Bool {
        // An IPv4-mapped address would match the IPv4 one in Go's clients, and pass the comparison of texts here.
        guard let address = IPAddress(text), address.description == text, address.isGlobalUnicast else { return false }
        return node.status.addresses.contains { $0.address == text }
            && !self.reservedRanges.contains { $0.contains(address) }
    }
}
