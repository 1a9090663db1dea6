/// The usage history of one node and its pods.
struct UsageHistory: Sendable {
    typealias PodName = KubeletReading.PodName

    private let nodeTrack: UsageTrack?
    private let pods: [PodName: [String: UsageTrack]]

    /// - Parameter known: the previous history, if any.
    init(_ reading: KubeletReading, after known: UsageHistory?) {
        self.nodeTrack = reading.node.map { UsageTrack($0, after: known?.nodeTrack) }
        self.pods = Dictionary(
            uniqueKeysWithValues: reading.pods.map { pod, containers in
                let before = known?.pods[pod] ?? [:]
                let tracks = containers.map { ($0.key, UsageTrack($0.value, after: before[$0.key])) }
                return (pod, Dictionary(uniqueKeysWithValues: tracks))
            }
        )
    }

    /// The node's usage; nil while unknown.
    var node: Usage? { self.nodeTrack?.usage }

    /// The usage of a pod's containers, by name; nil unless each has two samples.
    func containers(of pod: PodName) -> [(name: String, usage: Usage)]? {
        guard let tracks = self.pods[pod], tracks.values.allSatisfy(\.hasWindow) else { return nil }
        let known = tracks.sorted { $0.key < $1.key }.compactMap { track in track.value.usage.map { (track.key, $0) } }
        return known.isEmpty ? nil : known
    }
}
