internal import Core
internal import KubernetesAPI

/// The writes that make the IPAddresses say which Service has which cluster IP. Pure.
struct IPAddressRepair {
    /// An IPAddress that is younger may belong to a Service which is about to be stored.
    static let grace = Duration.seconds(60)

    /// The IPAddresses that no Service has claimed so far, by name.
    private var unclaimed: [String: NetworkingV1.IPAddress] = [:]
    private var holders: [IPAddress: String] = [:]
    private let ranges: [CIDR]
    /// The IPAddresses to store, each with the revision of the one that it replaces, or 0.
    private(set) var writes: [(record: NetworkingV1.IPAddress, replaced: Int64)] = []
    /// The problems that only creating a Service again can repair.
    private(set) var problems: Set<String> = []

    /// - Parameter ranges: those of all ServiceCIDRs.
    init(ranges: [CIDR]) { self.ranges = ranges }

    /// Takes note of an IPAddress. All of them must be read before the first Service is.
    mutating func add(_ record: NetworkingV1.IPAddress) { self.unclaimed[record.metadata.name] = record }

    mutating func add(_ service: CoreV1.Service) {
        let name = "\(service.metadata.namespace)/\(service.metadata.name)"
        for address in service.clusterAddresses {
            if !self.ranges.contains(where: { $0.offers(clusterIP: address) }) {
                self.problems.insert("\(address) of \(name) is in no ServiceCIDR")
            }
            if let other = self.holders.updateValue(name, forKey: address) {
                self.problems.insert("\(address) of \(name) also belongs to \(other)")
                continue
            }
            let wanted = NetworkingV1.IPAddress(clusterIP: address, of: service.metadata)
            let present = self.unclaimed.removeValue(forKey: wanted.metadata.name)
            let isLabeled = wanted.metadata.labels.allSatisfy { present?.metadata.labels[$0.key] == $0.value }
            if isLabeled, present?.spec == wanted.spec { continue }
            self.writes.append((wanted, present.flatMap { Int64($0.metadata.resourceVersion) } ?? 0))
        }
    }

    /// True if every IPAddress that a server has made belongs to a Service, and the other way round.
    var isSettled: Bool { self.writes.isEmpty && !self.unclaimed.values.contains(where: \.isClusterIP) }

    /// The IPAddresses to delete.
    func leaked(now: Instant) -> [NetworkingV1.IPAddress] {
        self.unclaimed.values.filter { $0.isClusterIP && $0.metadata.creationTimestamp.instant < now - Self.grace }
    }
}
