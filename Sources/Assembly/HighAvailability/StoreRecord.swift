internal import Core
internal import Linux
package import NodeConfiguration
package import NodeState
internal import StateFiles

/// The facts about a control plane's store that are kept outside of it, since they matter when it cannot be read.
package struct StoreRecord: Sendable {
    private let layout: ClusterLayout
    /// The failure that has ended the store for good. It lies in the store's directory, and so is set aside with it.
    var finalFile: NodeStateFile<StoreFailure> {
        self.layout.file("\(self.layout.store)/final-fault.json", formerly: .bare)
    }
    var failureFile: NodeStateFile<StoreFailure> { self.layout.health("store") }
    private var file: NodeStateFile<StoreOpening> { self.layout.storeOpening }

    package init(_ layout: ClusterLayout) { self.layout = layout }

    /// The files of this record that lie outside of the store's directory.
    package var outerPaths: [String] { [self.file.path, self.failureFile.path] }

    /// True once a store has been opened here. An empty directory is then an error, and never a new cluster.
    var exists: Bool { Files.exists(self.file.path) }

    /// True if the store's directory has neither a log nor a state.
    package var isEmpty: Bool { !["log", "state"].contains { Files.exists("\(self.layout.store)/\($0)") } }

    /// The cluster ID of the store that was last opened; nil if another store is expected.
    package var clusterID: UInt64? { (try? self.file.read())?.clusterID }

    /// The time at which the store was last rebuilt from its peers, in seconds since the epoch.
    var rebuiltAt: Int64? { (try? self.file.read())?.rebuiltAt }

    /// The failure that the store has met since it last had a quorum, which is kept until the next boot. Its remedy is
    /// not recorded, since that depends on the state of the other members at the time when it is followed.
    package var lastFailure: StoreFailure? {
        get { try? self.failureFile.read() }
        nonmutating set {
            // A full disk only leaves the record out of date, and is a finding of its own.
            if let newValue {
                try? self.failureFile.write(newValue)
            } else {
                try? Files.remove(self.failureFile.path)
            }
        }
    }

    /// The failure that keeps the store from being opened, as far as it can be told without trying.
    package func failure(of options: ClusterOptions) -> StoreFailure? {
        guard options.runsStore else { return nil }
        let isIncomplete = !self.layout.hasStore && (options.hasStore || self.exists)
        if isIncomplete, self.isEmpty { return .missing }
        guard !options.forcesNewCluster else { return nil }
        guard isIncomplete else { return self.finalFailure }
        // An interrupted restore or join leaves a part of a store, which is not worth salvaging.
        if self.exists, self.clusterID == nil, self.file.damage == nil { return .missing }
        return .damaged("\(self.layout.store)/identity is missing", isSalvageable: true)
    }

    /// A record that cannot be read still keeps the store down.
    private var finalFailure: StoreFailure? {
        guard Files.exists(self.finalFile.path) else { return nil }
        return (try? self.finalFile.read()) ?? .superseded(by: nil)
    }

    /// Records a store that has been opened. One that was forced to become a new cluster has no successor any more.
    package func noteOpening(clusterID: UInt64) throws {
        try Files.remove(self.finalFile.path)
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
        try self.file.write(StoreOpening(clusterID: clusterID, rebuiltAt: rebuiltAt))
    }

    /// Keeps a store that was superseded or removed from serving again. Otherwise two such members would form a quorum
    /// whenever they cannot reach the cluster that has gone on without them.
    package func noteIfFinal(_ failure: StoreFailure) throws {
        switch failure {
        case .superseded, .removed: try self.finalFile.write(failure)
        case .missing, .damaged, .exchanged: break
        }
    }
}
