package import Reporting
package import StateFiles

/// The findings that a part of the node makes itself, in a file that `martlet status` reads.
package struct FindingRecord: Sendable {
    /// The part of the node that keeps a record.
    package enum Topic: String, CaseIterable {
        /// The reason why the last start was refused.
        case start
        /// The older stores of the cluster that still serve.
        case predecessors
        case backup
        /// The administrator's kubeconfig, while it cannot be brought up to date.
        case kubeconfig
        /// The reason why NetworkPolicies are not enforced.
        case policies
        /// The slowness of the store's disk.
        case syncs

        /// The topics that are about a node at work, and not about what keeps it from starting.
        package static var running: [Topic] { Self.allCases.filter { $0 != .start } }
    }

    package let file: NodeStateFile<[Finding]>

    package init(_ layout: ClusterLayout, _ topic: Topic) {
        // A reboot repairs no backup, and the next attempt may take hours to fail. So that record is with the data.
        self.file =
            topic == .backup
            ? layout.file("\(layout.lastBackup.path).json", formerly: .bare, .volatile) : layout.health(topic.rawValue)
    }

    /// The recorded findings; none if the record is missing or damaged.
    package var findings: [Finding] { self.file.readOrEmpty() }

    /// Replaces the findings. A full disk only leaves the record out of date, and is a finding of its own.
    package func write(_ findings: [Finding]) { try? self.file.update(findings) }
}
