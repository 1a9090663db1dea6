internal import ControllerRuntime
internal import Core
internal import KubernetesAPI
internal import KubernetesClient

/// The cloud provider's answer about a node's instance, checked.
struct CloudInstance {
    private static let addressesMax = 64

    private let answer: CloudV1.GetInstanceResponse

    var isGone: Bool { self.answer.state == .instanceStateGone }
    var isShutDown: Bool { self.answer.state == .instanceStateShutdown }
    var providerID: String { self.answer.providerId }

    /// Throws unless the answer has a known state and is about this node's instance.
    init(
        _ result: Result<CloudV1.GetInstanceResponse, ProviderCall.Failure>,
        of node: CoreV1.Node
    ) throws(ProviderCall.Failure) {
        self.answer = try result.get()
        guard self.isGone || self.isShutDown || self.answer.state == .instanceStateRunning else {
            throw .init("the provider answered with the unknown instance state \(self.answer.state.rawValue)")
        }
        guard self.isGone || !self.providerID.isEmpty else { throw .init("the provider answered without a providerID") }
        guard self.providerID.isEmpty || ["", self.providerID].contains(node.spec.providerID) else {
            throw .init("the provider answered for \"\(self.providerID)\", not for \"\(node.spec.providerID)\"")
        }
    }

    /// The addresses that the node is to have. The kubelet's `--node-ip` must be among the instance's, and displaces
    /// the others of its type.
    func addresses(of node: CoreV1.Node) throws(ProviderCall.Failure) -> [CoreV1.NodeAddress] {
        guard !self.answer.addresses.isEmpty else { return node.status.addresses }
        guard self.answer.addresses.count <= Self.addressesMax else {
            throw .init("the provider answered with more than \(Self.addressesMax) addresses")
        }
        var all: [CoreV1.NodeAddress] = []
        for given in self.answer.addresses {
            let address = try Self.checked(given)
            if !all.contains(address) { all.append(address) }
        }
        if !all.contains(where: { $0.type == .hostname }) {
            all += node.status.addresses.filter { $0.type == .hostname }
        }
        var chosen: [CoreV1.NodeAddress] = []
        for text in (node.metadata.annotations[CloudNames.providedNodeIP] ?? "").split(separator: ",") {
            let ip = IPAddress(String(text))
            let matches = all.filter { ip != nil && IPAddress($0.address) == ip }
            guard !matches.isEmpty else {
                throw .init("failed to get node address from cloud provider that matches ip: \(text)")
            }
            chosen += matches.filter { !chosen.contains($0) }
        }
        return chosen + all.filter { other in !chosen.contains { $0.type == other.type } }
    }

    private static func checked(_ given: CloudV1.NodeAddress) throws(ProviderCall.Failure) -> CoreV1.NodeAddress {
        let isValid =
            switch given.type {
            case "InternalIP", "ExternalIP": IPAddress(given.address) != nil
            case "Hostname", "InternalDNS", "ExternalDNS": NameRules.dnsSubdomain(given.address.lowercased()).isEmpty
            default: false
            }
        guard isValid else {
            throw .init("the provider answered with the invalid address \"\(given.address)\" of type \"\(given.type)\"")
        }
        return CoreV1.NodeAddress {
            $0.type = .init(rawValue: given.type)
            $0.address = given.address
        }
    }

    /// The labels of a node that is being initialized.
    func labels(of node: CoreV1.Node) throws(ProviderCall.Failure) -> [String: String] {
        var added = self.answer.labels.filter { node.metadata.labels[$0.key] == nil && !Self.isReserved($0.key) }
        for (value, keys) in [
            (self.answer.instanceType, ["node.kubernetes.io/instance-type", "beta.kubernetes.io/instance-type"]),
            (self.answer.zone, ["topology.kubernetes.io/zone", "failure-domain.beta.kubernetes.io/zone"]),
            (self.answer.region, ["topology.kubernetes.io/region", "failure-domain.beta.kubernetes.io/region"]),
        ] where !value.isEmpty {
            for key in keys { added[key] = value }
        }
        for (key, value) in added.sorted(by: <)
        where !(NameRules.qualifiedName(key) + NameRules.labelValue(value)).isEmpty {
            throw .init("the provider answered with the invalid label \"\(key)=\(value)\"")
        }
        return node.metadata.labels.merging(added) { _, added in added }
    }

    private static func isReserved(_ label: String) -> Bool {
        guard let slash = label.firstIndex(of: "/") else { return false }
        return [".kubernetes.io", ".k8s.io"].contains { ("." + label[..<slash]).hasSuffix($0) }
    }
}

extension CloudV1.Node {
    /// A node as the provider is told of it.
    init(describing node: CoreV1.Node) {
        self.init()
        self.name = node.metadata.name
        self.providerId = node.spec.providerID
        self.addresses = node.status.addresses.map { address in
            CloudV1.NodeAddress {
                $0.type = address.type.rawValue
                $0.address = address.address
            }
        }
    }
}

extension Watch where Key == ObjectKey {
    /// Returns a watch of nodes that queues work only if the result of `aspect` has changed, which spares the provider
    /// a call for every heartbeat.
    static func nodes<Aspect: Equatable & Sendable>(
        by aspect: @escaping @Sendable (CoreV1.Node) -> Aspect,
        keys: @escaping @Sendable (ObjectKey, borrowing World) -> [ObjectKey] = { key, _ in [key] }
    ) -> Watch {
        Watch(CoreV1.Node.resource) { change, world in
            let read = { (object: Message?) in object.map { aspect(CoreV1.Node(underlying: $0)) } }
            return read(change.old) == read(change.new) ? [] : keys(ObjectKey(change.metadata), world)
        }
    }
}
