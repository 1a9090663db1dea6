internal import Core
internal import Linux
package import NodeConfiguration
package import NodeState
internal import Runtime
internal import Supervision

/// The facts about a control plane's store that are kept outside of it, since they matter when it cannot be read.
package struct StoreRecord: Sendable {
    private let layout: ClusterLayout
    /// A line for each of the `numbers`.
    private var file: CheckedFile { CheckedFile(path: "\(self.layout.store).id") }
    private var numbers: (clusterID: UInt64?, rebuiltAt: Int64?) {
        let lines = self.file.lines
        return (lines.first.flatMap { UInt64($0) }, lines.dropFirst().first.flatMap { Int64($0) })
    }
    /// The failure that has ended the store for good. It lies in the store's directory, and so is set aside with it.
    private var finalFailurePath: String { "\(self.layout.store)/final-fault.json" }
    /// The files in which earlier versions kept that failure: the successor's name, and an empty mark.
    private var formerSuccession: SavedLines { SavedLines(path: "\(self.layout.store)/superseded") }
    private var formerRemovalPath: String { "\(self.layout.store)/removed" }
    private var failurePath: String { "\(self.layout.health).store.json" }

    package init(_ layout: ClusterLayout) { self.layout = layout }

    /// The files of this record that lie outside of the store's directory.
    package var outerPaths: [String] { [self.file.path, self.failurePath] }

    /// True once a store has been opened here. An empty directory is then an error, and never a new cluster.
    var exists: Bool { Files.exists(self.file.path) }

    /// True if the store's directory has neither a log nor a state.
    package var isEmpty: Bool { !["log", "state"].contains { Files.exists("\(self.layout.store)/\($0)") } }

    /// The cluster ID of the store that was last opened; nil if another store is expected.
    package var clusterID: UInt64? { self.numbers.clusterID }

    /// The time at which the store was last rebuilt from its peers, in seconds since the epoch.
    var rebuiltAt: Int64? { self.numbers.rebuiltAt }

    /// The failure that the store has met since it last had a quorum, which is kept until the next boot. Its remedy is
    /// not recorded, since that depends on the state of the other members at the time when it is followed.
    package var lastFailure: StoreFailure? {
        get { try? JSONFile.read(StoreFailure.self, at: self.failurePath) }
        nonmutating set {
            // A full disk only leaves the record out of date, and is a finding of its own.
            if let newValue {
                try? JSONFile.write(newValue, to: self.failurePath, durable: false)
            } else {
                try? Files.remove(self.failurePath)
            }
        }
    }

    /// The failure that keeps the store from being opened, as far as it can be told without trying.
    package func failure(of options: ClusterOptions) -> StoreFailure? {
        guard options.runsStore, options.localShape == nil else { return nil }
        let isIncomplete = !self.layout.hasStore && (options.hasStore || self.exists)
        if isIncomplete, self.isEmpty { return .missing }
        guard !options.forcesNewCluster else { return nil }
        guard isIncomplete else { return self.finalFailure }
        // An interrupted restore or join leaves a part of a store, which is not worth salvaging.
        if self.exists, self.clusterID == nil { return .missing }
        return .damaged("\(self.layout.store)/identity is missing", isSalvageable: true)
    }

    /// A record that cannot be read still keeps the store down.
    private var finalFailure: StoreFailure? {
        if Files.exists(self.formerSuccession.path) { return .superseded(by: self.formerSuccession.lines.first) }
        if Files.exists(self.formerRemovalPath) { return .removed }
        guard Files.exists(self.finalFailurePath) else { return nil }
        return (try? JSONFile.read(StoreFailure.self, at: self.finalFailurePath)) ?? .superseded(by: nil)
    }

    /// Records a store that has been opened. One that was forced to become a new cluster has no successor any more.
    package func noteOpening(clusterID: UInt64) throws {
        for path in [self.finalFailurePath, self.formerSuccession.path, self.formerRemovalPath] {
            try Files.remove(path)
        }
        try self.write(clusterID: clusterID, rebuiltAt: self.rebuiltAt)
    }

    /// Lets the next store have any cluster ID. Call it before the store is replaced or forced.
    package func expectAnotherStore() throws {
        if self.exists { try self.write(clusterID: nil, rebuiltAt: self.rebuiltAt) }
    }

    func noteRebuild(at now: Instant) throws {
        try self.write(clusterID: self.clusterID, rebuiltAt: now.secondsSinceEpoch)
    }

    private func write(clusterID: UInt64?, rebuiltAt: Int64?) throws {
        try self.file.write("\(clusterID?.description ?? "-")\n\(rebuiltAt?.description ?? "-")\n")
    }

    /// Keeps a store that was superseded or removed from serving again. Otherwise two such members would form a quorum
    /// whenever they cannot reach the cluster that has gone on without them.
    package func noteIfFinal(_ failure: StoreFailure) throws {
        switch failure {
        case .superseded, .removed: try JSONFile.write(failure, to: self.finalFailurePath)
        case .missing, .damaged, .exchanged: break
        }
    }
}
