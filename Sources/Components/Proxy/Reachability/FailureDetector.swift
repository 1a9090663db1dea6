internal import Core

/// Decides which other nodes a node probes, and which of them it cannot reach. A pure machine, which counts rounds
/// instead of time, so that a process that was suspended or starved blames nobody.
///
/// The ready nodes form a ring, and each probes its successors: in a small cluster, all others. In a larger one, the
/// nearest predecessors of a silent node report it as a suspect, and then all nodes probe it themselves.
///
/// Transitions: unknown → (an answer) → reachable → (`missesMax` rounds without one) → unreachable → (an answer) →
/// reachable, or → (a new status from its kubelet) → unknown.
struct FailureDetector {
    /// Another node.
    struct Peer: Equatable {
        var name: String
        /// Its place in the ring. UIDs are random, so the nodes of a rack are not next to each other.
        var uid: String
        var address: IPAddress
        var isReady = true
        /// The time of its kubelet's last status, in seconds by its own clock.
        var heartbeat: Int64 = 0
        /// The nodes that it reports as suspects.
        var suspects: [String] = []
    }

    static let missesMax = 3
    static let successorsMax = 32
    /// The number of predecessors that report a node.
    static let witnessCount = 2
    /// The limit on the nodes that are probed beside the successors.
    private static let othersMax = 96

    /// The nodes to probe.
    private(set) var targets: [String: Peer] = [:]
    /// The unanswered rounds in a row of each target. An unknown target has no entry, since it may filter probes.
    private var misses: [String: Int] = [:]
    private var successors: [String] = []
    private var isSmallCluster = true

    var unreachable: Set<String> { Set(self.misses.filter { $0.value >= Self.missesMax }.keys) }

    /// The unreachable nodes that this one is a witness for.
    var witnessed: [String] { self.successors.prefix(Self.witnessCount).filter(self.unreachable.contains) }

    /// The suspects to report. A wider outage is left to the node controller, since each report reaches every node.
    var suspects: [String] { self.isSmallCluster || !self.reachesMost ? [] : self.witnessed }

    private var reachesMost: Bool {
        let known = self.successors.compactMap { self.misses[$0] }
        return known.count { $0 > 0 } * 4 < known.count
    }

    /// Chooses the targets among all other nodes.
    mutating func update(_ peers: [Peer], ownUID: String) {
        let ready = peers.filter(\.isReady).sorted { $0.uid < $1.uid }
        let ring = ready.filter { $0.uid > ownUID } + ready.filter { $0.uid < ownUID }
        let suspected = Set(ready.flatMap(\.suspects))
        let unreachable = self.unreachable
        let reported = ring.dropFirst(Self.successorsMax).filter { suspected.contains($0.name) }
        // A node turns NotReady a moment before its endpoints do, so it must not be forgotten at that time.
        let lost = peers.filter { unreachable.contains($0.name) }
        let others = (reported.filter { !unreachable.contains($0.name) } + lost).prefix(Self.othersMax)
        let former = self.targets
        let trustsReports = self.reachesMost
        self.isSmallCluster = ring.count <= Self.successorsMax
        self.successors = ring.prefix(Self.successorsMax).map(\.name)
        self.targets = Dictionary((ring.prefix(Self.successorsMax) + others).map { ($0.name, $0) }) { $1 }
        self.misses = self.misses.filter { name, _ in
            guard let old = former[name], let new = self.targets[name], old.address == new.address else { return false }
            // A node that reports its status is alive, and has probably begun to filter probes.
            return !unreachable.contains(name) || old.heartbeat == new.heartbeat
        }
        for peer in reported where trustsReports && former[peer.name] == nil && self.targets[peer.name] != nil {
            self.misses[peer.name] = Self.missesMax - 1
        }
    }

    /// Records the outcome of one probe.
    mutating func didProbe(_ name: String, isAnswered: Bool) {
        guard self.targets[name] != nil else { return }
        self.misses[name] = isAnswered ? 0 : self.misses[name].map { min($0 + 1, Self.missesMax) }
    }
}
