internal import Core
internal import KubernetesAPI

/// Chooses the ports about which a node reports. If they do not all fit into its annotation, each namespace gets an
/// equal share, and leaves to the others what it does not need. It does no I/O.
struct PortShares {
    /// An entry has up to 16 bytes, and all annotations of a Node may have 256 KiB.
    static let portsMax = 12_000

    /// The chosen ports, named as in the annotation: `80/TCP`.
    let ports: Set<String>
    /// The namespaces that want more than their share.
    let excessive: [String]

    init(_ services: [CoreV1.Service], portsMax: Int = Self.portsMax) {
        let demands = Dictionary(grouping: services, by: \.metadata.namespace).mapValues(Self.ports)
        let limit = FairShares(of: portsMax, among: demands.mapValues(\.count)).limit
        self.ports = Set(demands.values.flatMap { $0.prefix(limit) })
        self.excessive = demands.filter { $0.value.count > limit }.keys.sorted()
    }

    /// Returns each port once, beginning with those of the oldest Service.
    private static func ports(of services: [CoreV1.Service]) -> [String] {
        func rank(_ service: CoreV1.Service) -> (Int64, String) {
            (service.metadata.creationTimestamp.seconds, service.metadata.name)
        }
        let oldestFirst = services.sorted { rank($0) < rank($1) }
        return oldestFirst.flatMap(\.spec.ports).map(\.numberAndProtocol).distinct
    }
}
