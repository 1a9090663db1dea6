internal import Core
internal import DNSMessages
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// The digest of a Service or an EndpointSlice, in one allocation of about a hundred bytes.
///
/// ```
/// | size | the labels <service>.<namespace> |  then for each item:  | kind | size | name | size | value |
/// ```
struct ZoneEntry: Equatable, Sendable {
    /// The name of a Service. It is a prefix of `bytes`, so that a key can share its entry's storage.
    struct Key: Hashable, Sendable {
        fileprivate var bytes: [UInt8] = [0]

        /// `<service>.<namespace>`, or a part of it.
        var labels: ArraySlice<UInt8> { self.bytes[1..<1 + Int(self.bytes[0])] }

        var namespace: Key {
            var key = Key()
            key.assign(self.labels.dropFirst(1 + Int(self.bytes[1])))
            return key
        }

        mutating func assign(_ labels: ArraySlice<UInt8>) {
            self.bytes.removeAll(keepingCapacity: true)
            self.bytes.append(UInt8(labels.count))
            self.bytes.append(contentsOf: labels)
        }

        static func == (left: Key, right: Key) -> Bool { left.labels == right.labels }

        func hash(into hasher: inout Hasher) {
            self.labels.withUnsafeBytes { hasher.combine(bytes: $0) }
        }
    }

    /// The kind of an item. Names are labels in the form of `WireName`.
    enum Kind: UInt8 {
        /// The mark of a Service whose addresses are those of its slices.
        case headless
        /// The value is a Service's `externalName`, or the first ready address of a slice of the type FQDN.
        case alias
        /// `_<port>._<protocol>`, empty for an unnamed port, and its number.
        case port
        /// An endpoint's hostname, empty for a ClusterIP, and its address.
        case host
    }

    typealias Item = (name: ArraySlice<UInt8>, value: ArraySlice<UInt8>)

    /// The items of one kind, and of one name if that is not empty.
    struct Items: Sequence, IteratorProtocol {
        fileprivate let bytes: [UInt8]
        fileprivate let kind: Kind
        fileprivate let name: ArraySlice<UInt8>
        fileprivate var offset: Int

        mutating func next() -> Item? {
            // Items are in the order of their kinds.
            while self.offset < self.bytes.count, self.bytes[self.offset] <= self.kind.rawValue {
                let start = self.offset
                let middle = start + 2 + Int(self.bytes[start + 1])
                self.offset = middle + 1 + Int(self.bytes[middle])
                guard self.bytes[start] == self.kind.rawValue, self.isWanted(name: start + 2..<middle) else { continue }
                return (self.bytes[start + 2..<middle], self.bytes[middle + 1..<self.offset])
            }
            return nil
        }

        /// Compares a name in place and from the end, where a Service's hostnames differ, because it may have
        /// thousands.
        private func isWanted(name range: Range<Int>) -> Bool {
            guard range.count == self.name.count else { return self.name.isEmpty }
            let shift = self.name.startIndex - range.lowerBound
            return range.reversed().allSatisfy { self.bytes[$0] == self.name[$0 + shift] }
        }
    }

    private var bytes: [UInt8]

    var key: Key { Key(bytes: self.bytes) }
    /// True if it has no items, and so stands for no name.
    var isEmpty: Bool { self.bytes.count == 1 + Int(self.bytes[0]) }
    var isHeadless: Bool { self.items(.headless).contains { _ in true } }
    /// True for a Service with ClusterIPs, whose hosts have no names.
    var hasClusterIP: Bool { self.items(.host).first { _ in true }?.name.isEmpty == true }
    /// The entry's addresses, without duplicates.
    var addresses: Set<UInt128> { Set(self.items(.host).lazy.map { UInt128(mapping: $0.value) }) }
    var alias: ArraySlice<UInt8>? { self.items(.alias).first { _ in true }?.value }

    func items(_ kind: Kind, named name: ArraySlice<UInt8>? = nil) -> Items {
        Items(bytes: self.bytes, kind: kind, name: name ?? self.bytes[..<0], offset: 1 + Int(self.bytes[0]))
    }

    private init?(service: String, namespace: String) {
        guard let name = DNSName(labels: [Array(service.utf8), Array(namespace.utf8)]).map(WireName.init) else {
            return nil
        }
        self.bytes = [UInt8(name.bytes.count)] + name.bytes
    }

    /// Nil for a name that DNS cannot have.
    init?(_ service: CoreV1.Service) {
        self.init(service: service.metadata.name, namespace: service.metadata.namespace)
        let spec = service.spec
        let texts = spec.clusterIPs.isEmpty ? [spec.clusterIP] : spec.clusterIPs
        let addresses = texts.compactMap(IPAddress.init(_:))
        if spec.type == .externalName {
            self.addAlias(spec.externalName)
        } else if texts.contains("None") {
            self.add(.headless, value: [])
        } else if !addresses.isEmpty {
            for port in spec.ports { self.addPort(port.port, name: port.name, transport: port.protocol) }
            for address in addresses { self.add(.host, value: address.bytes) }
        }
        self.shrink()
    }

    /// Returns nil for a slice without a ready endpoint.
    init?(_ slice: DiscoveryV1.EndpointSlice) {
        self.init(
            service: slice.metadata.labels[DiscoveryV1.EndpointSlice.serviceNameLabel] ?? "",
            namespace: slice.metadata.namespace
        )
        let ready = slice.endpoints.filter { $0.conditions.ready ?? true }
        if slice.addressType.rawValue == "FQDN" {
            self.addAlias(ready.first?.addresses.first ?? "")
            guard !self.isEmpty else { return nil }
            return
        }
        for port in slice.ports {
            if let number = port.port {
                self.addPort(number, name: port.name ?? "", transport: port.protocol ?? .unset)
            }
        }
        let sizeWithoutHosts = self.bytes.count
        var seen: Set<[UInt8]> = []
        for endpoint in ready {
            for address in endpoint.addresses.compactMap(IPAddress.init(_:)) {
                guard let host = WireName(endpoint.hostname?.nonEmpty ?? address.label),
                    seen.insert(host.bytes + address.bytes).inserted
                else { continue }
                self.add(.host, name: host.bytes, value: address.bytes)
            }
        }
        guard self.bytes.count > sizeWithoutHosts else { return nil }
        self.shrink()
    }

    /// An address is a valid `externalName`, but no name that a client could look up.
    private mutating func addAlias(_ name: String) {
        guard !name.isEmpty, IPAddress(name) == nil, let target = WireName(name) else { return }
        self.add(.alias, value: target.bytes)
    }

    private mutating func addPort(_ number: Int32, name: String, transport: CoreV1.PortProtocol) {
        guard let number = UInt16(exactly: number) else { return }
        let labels = name.isEmpty ? nil : WireName("_\(name)._\(transport.rawValue.nonEmpty ?? "tcp")")
        self.add(.port, name: labels?.bytes ?? [], value: [UInt8(number >> 8), UInt8(number & 0xFF)])
    }

    private mutating func add(_ kind: Kind, name: [UInt8] = [], value: [UInt8]) {
        self.bytes += [kind.rawValue, UInt8(name.count)] + name + [UInt8(value.count)] + value
    }

    /// Frees the spare capacity of `bytes`, which after growth may be as large as its content.
    private mutating func shrink() {
        self.bytes = self.bytes.map(\.self)
    }
}
