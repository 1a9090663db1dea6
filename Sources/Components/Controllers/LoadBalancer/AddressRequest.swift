internal import Core
internal import Identity
internal import KubernetesAPI
internal import KubernetesClient

/// A Service's request to the pool: the addresses that it names, and the terms on which it shares them. The annotations
/// are those of MetalLB and kube-vip.
struct AddressRequest {
    /// The condition whose message is the `digest` of the request that was answered last.
    static let conditionType = "martlet.io/AnsweredRequest"
    private static let addressAnnotations = [
        "metallb.io/loadBalancerIPs", "metallb.universe.tf/loadBalancerIPs", "kube-vip.io/loadbalancerIPs",
    ]
    private static let sharingAnnotations = ["metallb.io/allow-shared-ip", "metallb.universe.tf/allow-shared-ip"]
    private static let quotedBytesMax = 100

    let service: CoreV1.Service
    let title: String
    /// The annotation that names the addresses; nil if there is none.
    let annotation: String?
    let sharingKey: String?
    /// The named addresses, at most one of each IP family.
    private(set) var addresses: [IPAddress] = []
    /// The reason why the named addresses are invalid; nil if they are valid.
    private(set) var mistake: String?
    private let ports: Set<String>

    init(_ service: CoreV1.Service) {
        let annotations = service.metadata.annotations
        let spec = service.spec
        self.service = service
        self.title = service.title
        self.annotation = Self.addressAnnotations.first { annotations[$0]?.nonEmpty != nil }
        self.sharingKey = Self.sharingAnnotations.compactMap { annotations[$0]?.nonEmpty }.first
        self.ports = Set(spec.ports.map(\.numberAndProtocol))
        self.mistake = self.read(self.annotation.flatMap { annotations[$0] } ?? spec.loadBalancerIP)
    }

    /// The path of the field that names the addresses.
    var field: String { self.annotation.map { "metadata.annotations[\($0)]" } ?? "spec.loadBalancerIP" }

    /// A hash of all that decides whether the Service can share an address. A Service has no `metadata.generation`.
    var digest: String {
        let spec = self.service.spec
        let pods = spec.externalTrafficPolicy == .local ? ["Local"] + spec.selector.map { "\($0.key)=\($0.value)" } : []
        let terms = [self.addresses.map(\.description), self.ports.sorted(), pods.sorted(), [self.sharingKey ?? ""]]
        return String(HashName.sha256(terms.map { $0.joined(separator: ",") }.joined(separator: ";")).prefix(32))
    }

    /// True if the Service's addresses were given for this very request.
    var isUnchanged: Bool {
        self.service.status.conditions.contains { $0.type == Self.conditionType && $0.message == self.digest }
    }

    /// Reads a list of addresses, and returns the first mistake in it.
    private mutating func read(_ list: String) -> String? {
        let spec = self.service.spec
        for text in list.split(separator: ",").lazy.map({ String($0).trimmed }) {
            guard let address = IPAddress(text) else {
                return "\(String(decoding: text.utf8.prefix(Self.quotedBytesMax), as: UTF8.self)) is not an IP address"
            }
            guard spec.ipFamilies.contains(address.family.inService) else {
                return "\(address) is not of the Service's IP families"
            }
            guard self.addresses.allSatisfy({ $0.family != address.family }) else {
                return "\(address) is the second address of its IP family"
            }
            self.addresses.append(address)
        }
        guard let other = IPAddress(spec.loadBalancerIP), !self.addresses.contains(other) else { return nil }
        return "spec.loadBalancerIP names \(other) instead; remove one of the two"
    }

    /// Returns the reason why this Service cannot share an address with another that has it; nil if it can.
    func conflict(with holder: AddressRequest, at address: IPAddress) -> String? {
        let inUse = "is in use by \(holder.title)"
        guard self.agrees(with: holder, on: address) else {
            return self.sharingKey == nil ? inUse : "\(inUse), which does not have the same allow-shared-ip annotation"
        }
        if let port = self.ports.intersection(holder.ports).min() { return "\(inUse), which has port \(port) too" }
        // One node holds the address, and it must be able to serve both Services.
        let own = self.service.spec
        let other = holder.service.spec
        guard own.externalTrafficPolicy == .local, other.externalTrafficPolicy == .local else { return nil }
        guard own.selector != other.selector || !self.isInNamespace(of: holder) else { return nil }
        return "\(inUse): Services with externalTrafficPolicy Local share an address only if they select the same pods"
    }

    /// True if both Services consent to sharing. Within a namespace, naming the same address is enough.
    private func agrees(with other: AddressRequest, on address: IPAddress) -> Bool {
        guard self.sharingKey == nil, other.sharingKey == nil else { return self.sharingKey == other.sharingKey }
        guard self.addresses.contains(address), other.addresses.contains(address) else { return false }
        return self.isInNamespace(of: other)
    }

    private func isInNamespace(of other: AddressRequest) -> Bool {
        self.service.metadata.namespace == other.service.metadata.namespace
    }
}
