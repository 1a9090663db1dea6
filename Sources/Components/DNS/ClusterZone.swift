internal import Core
internal import DNSMessages

/// The cluster's names, derived from Services and EndpointSlices. No records are stored: a name is parsed when it is
/// queried (`ZoneAnswers`), and the cost of a change depends only on the size of its object.
struct ClusterZone: Sendable {
    /// The cluster's domain: `cluster.local`.
    let domain: WireName
    private(set) var services: [ZoneEntry.Key: ZoneEntry] = [:]
    /// The slices of each Service. They may arrive before the Service does.
    private(set) var slices: [ZoneEntry.Key: [ZoneEntry]] = [:]
    /// The number of Services in each namespace.
    private(set) var namespaces: [ZoneEntry.Key: Int] = [:]
    /// The slices by their own namespace and name.
    private var namedSlices: [String: ZoneEntry] = [:]
    /// The Service or slice that has each address. If several have it, the others are in `furtherOwners`.
    private var owners: [UInt128: ZoneEntry] = [:]
    private var furtherOwners: [UInt128: [ZoneEntry]] = [:]
    private var listed = (services: false, slices: false)

    init(domain: WireName) {
        self.domain = domain
    }

    /// True once both kinds have been listed. Until then no name can be reported as nonexistent.
    var isKnown: Bool { self.listed.services && self.listed.slices }

    /// The entries that give an address a name.
    func owners(of address: UInt128) -> [ZoneEntry] {
        self.owners[address].map { [$0] + (self.furtherOwners[address] ?? []) } ?? []
    }

    /// Adds or updates a Service, or removes it if `new` is nil.
    mutating func setService(_ new: ZoneEntry?, for key: ZoneEntry.Key) {
        let old = self.services[key]
        let new = new?.isEmpty == true ? nil : new
        guard old != new else { return }
        if let old {
            self.services[key] = nil
            self.count(-1, in: key.namespace)
            self.disown(old)
        }
        guard let new else { return }
        self.services[new.key] = new
        self.count(1, in: key.namespace)
        self.own(new)
    }

    /// Adds or updates an EndpointSlice, or removes it if `new` is nil.
    mutating func setSlice(_ new: ZoneEntry?, named name: String) {
        let old = self.namedSlices[name]
        guard old != new else { return }
        self.namedSlices[name] = new
        if let old, var others = self.slices.removeValue(forKey: old.key) {
            if let index = others.firstIndex(of: old) { others.remove(at: index) }
            if let first = others.first { self.slices[first.key] = others }
            self.disown(old)
        }
        guard let new else { return }
        self.slices[new.key, default: []].append(new)
        self.own(new)
    }

    /// Replaces all Services.
    mutating func replaceServices(_ all: [ZoneEntry]) {
        if !self.services.isEmpty {
            for key in Set(self.services.keys).subtracting(all.lazy.map(\.key)) { self.setService(nil, for: key) }
        }
        for entry in all { self.setService(entry, for: entry.key) }
        self.listed.services = true
    }

    /// Replaces all EndpointSlices.
    mutating func replaceSlices(_ all: [(name: String, entry: ZoneEntry?)]) {
        for name in Set(self.namedSlices.keys).subtracting(all.lazy.map(\.name)) { self.setSlice(nil, named: name) }
        for (name, entry) in all { self.setSlice(entry, named: name) }
        self.listed.slices = true
    }

    private mutating func count(_ change: Int, in namespace: ZoneEntry.Key) {
        let count = self.namespaces[namespace, default: 0] + change
        self.namespaces[namespace] = count > 0 ? count : nil
    }

    private mutating func own(_ entry: ZoneEntry) {
        for address in entry.addresses {
            if let other = self.owners.updateValue(entry, forKey: address) {
                self.furtherOwners[address, default: []].append(other)
            }
        }
    }

    private mutating func disown(_ entry: ZoneEntry) {
        for address in entry.addresses {
            var rest = self.owners(of: address)
            if let index = rest.firstIndex(of: entry) { rest.remove(at: index) }
            self.owners[address] = rest.popLast()
            self.furtherOwners[address] = rest.isEmpty ? nil : rest
        }
    }
}
