internal import ClusterPKI
package import Logging
internal import Node
package import NodeConfiguration
internal import NodeState
package import Reporting
internal import StateFiles
internal import Store

/// A reason why a control plane cannot go on with the store that it has.
package enum StoreFailure: Error, StateValue, Codable, Hashable {
    package static let version = 1

    /// The directory is empty, although it has held a store.
    case missing
    /// Files are damaged or incomplete, as the text says. A forced start can save a part of a salvageable store.
    case damaged(String, isSalvageable: Bool = false)
    /// The directory holds another store than the one that was opened last.
    case exchanged
    /// The other members have removed this one.
    case removed
    /// A restore or a recovery has made a newer store of this cluster, on the named control plane if that is known.
    case superseded(by: String?)

    /// Returns nil for an error that is no such failure, such as a full disk.
    /// - Parameter wasForced: true if a start with `--force-new-cluster` has met it, so that another would not help.
    package init?(_ error: any Error, wasForced: Bool) {
        switch error {
        case let failure as StoreFailure: self = failure
        case let error as StoreError where error.isOfRemovedMember: self = .removed
        case let error as StoreError where error.isOfDamagedStore:
            self = .damaged(error.message, isSalvageable: error.intactRevision != nil && !wasForced)
        default: return nil
        }
    }

    /// Returns the finding, with the remedy that fits the state of the other members now.
    package func finding(_ options: ClusterOptions, logger: Logger) async -> Finding {
        async let others = StoreMembership.askOthers(of: options, logger: logger)
        let layout = ClusterLayout(options)
        var remedies = Remedies(options, backup: await options.lastBackup())
        // After an interrupted join, this machine knows no members.
        if layout.otherMembers.readOrEmpty().isEmpty, let keys = try? SharedKeys(directory: layout.pki) {
            remedies.isClusterServed = await options.isEndpointServed(trusting: keys.caPEM, logger: logger)
        }
        return self.finding(at: layout.store, others: await others, remedies)
    }

    /// Returns the finding. It does no I/O.
    func finding(at path: String, others: [MemberReport], _ remedies: Remedies) -> Finding {
        switch self {
        case .missing:
            let anew = remedies.replaceStore(others: others).map { $0.only(if: $0.condition ?? .dataLost) }
            return Finding(
                .storeMissing,
                "\(path) holds no store",
                cause: "its disk is not mounted, its files were removed, or a join or restore was interrupted",
                steps: [RemedyStep(action: .restoreDisk, path: path), remedies.start] + anew
            )
        case .damaged(let cause, let isSalvageable):
            let salvage = remedies.forcedStart(which: "discards everything after the damage")
            let steps = remedies.replaceStore(others: others, salvage: isSalvageable ? salvage : nil)
            return Finding(.storeDamaged, "the store in \(path) is damaged", cause: cause, steps: steps)
        case .exchanged:
            let way = RemedyStep.manual("unmount the disk that covers the newer store, or move that store onto it")
            let steps = remedies.replaceStore(others: others, salvage: remedies.forcedStart())
            return Finding(
                .diskStale,
                "\(path) holds another store than the one that this control plane has served last",
                cause: "a disk has come back after a restore, or the files were replaced by hand",
                steps: [way, remedies.start] + steps.map { $0.only(if: $0.condition ?? .dataLost) }
            )
        case .removed:
            let sponsor = others.first(where: \.knowsLeader)?.name
            let what = "this control plane was removed from its cluster"
            return Finding(.memberRemoved, what, steps: remedies.rejoin(through: sponsor))
        case .superseded(let name):
            return Finding(
                .storeSuperseded,
                "this control plane stands down, since its cluster has a newer store\(name.map { " on \($0)" } ?? "")",
                cause: "a backup was restored there, or \(command: .recover) was run, while this one was away",
                steps: remedies.rejoin(through: name)
            )
        }
    }
}

extension StoreFailure: CustomStringConvertible {
    package var description: String {
        switch self {
        case .missing: "it is missing"
        case .damaged(let cause, _): cause
        case .exchanged: "it is not the one that has served last"
        case .removed: "this member was removed"
        case .superseded: "the cluster has a newer store"
        }
    }
}
