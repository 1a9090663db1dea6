internal import Core

/// The CPU and memory use of one node or pod during the last hour, with a point for each minute. It does no I/O.
struct UsageChart: Sendable {
    /// One minute, in twelve bytes.
    struct Point: Hashable, Sendable {
        var secondsSinceEpoch: UInt32
        var millicores: UInt32
        var kibibytes: UInt32
    }

    static let interval = Duration.seconds(60)
    static let pointsMax = 60

    private(set) var points: [Point] = []
    /// The last readings of the containers, from which the next rates are taken.
    private var tracks: [String: UsageTrack] = [:]

    /// Adds a reading of each container. It becomes a point once there is an earlier one.
    /// - Parameter time: the time of the round, which the points of all charts share.
    mutating func add(_ containers: [String: UsagePoint], at time: Instant) {
        self.tracks = Dictionary(
            uniqueKeysWithValues: containers.map { ($0.key, UsageTrack($0.value, after: self.tracks[$0.key])) }
        )
        let start = (time - Self.interval * Self.pointsMax).secondsSinceEpoch
        self.points.removeAll { Int64($0.secondsSinceEpoch) <= start }
        let usages = self.tracks.values.compactMap(\.usage)
        guard !usages.isEmpty else { return }
        if self.points.count == Self.pointsMax { self.points.removeFirst() }
        let nanocores = usages.reduce(Int64(0)) { $0.plus($1.processorNanos) }
        let bytes = containers.values.reduce(UInt64(0)) { $0.plus($1.workingSetBytes) }
        self.points.append(
            Point(
                secondsSinceEpoch: UInt32(clamping: time.secondsSinceEpoch),
                millicores: UInt32(clamping: nanocores.plus(500_000) / 1_000_000),
                kibibytes: UInt32(clamping: bytes >> 10)
            )
        )
    }
}
