package import Backup
internal import Core
internal import Linux
internal import LocalVolumes
package import Reporting
internal import VolumeCopies

/// Puts one node's volumes back from a backup, without deleting any data that the node has. Each volume comes back by
/// itself, so that one that cannot be written holds up neither the others nor the store. Its methods block.
package final class VolumeRestoration {
    /// Longer than a round of the volumes' reconciler.
    private static let activationTimeout = Duration.seconds(15)

    /// The volumes and snapshots to take from the backup.
    private(set) var unpacked: [String]
    /// The volumes and snapshots that both the backup and the node have.
    package let present: [String]
    /// The reasons why some of them could not be restored, each with the item's name.
    private var failures: [String] = []
    private let file: BackupFile
    private let node: String
    private let directory: VolumeDirectory
    private let replaces: Bool

    /// - Parameters:
    ///   - node: the name under which the backup has the volumes.
    ///   - replaces: true to take those too that the node has.
    package init(from file: BackupFile, of node: String, into root: String, replaces: Bool) throws {
        let directory = VolumeDirectory(root: root)
        let saved = file.volumes(of: node)
        let own = Set(try directory.itemsWithData())
        self.unpacked = saved.filter { replaces || !own.contains($0) }
        self.present = saved.filter(own.contains)
        self.file = file
        self.node = node
        self.directory = directory
        self.replaces = replaces
    }

    /// Writes the items beside those that exist, which changes nothing for the node.
    package func stage(console: Console) async throws {
        guard !self.unpacked.isEmpty else { return }
        var refusedAttribute: SyscallError?
        let failures = try await console.about(.restoredData).step("volumes of \(self.node)") {
            try self.directory.stage(self.unpacked) { place in
                let outcome = try self.file.unpack(self.unpacked, of: self.node, in: place)
                refusedAttribute = outcome.refusedAttribute
                return outcome.failures
            }
        }
        for (item, error) in failures.sorted(by: { $0.key < $1.key }) {
            self.giveUp(item, after: error, console: console)
        }
        guard let refusedAttribute else { return }
        console.about(.restoredData).warning(
            "some extended attributes in volumes were not restored: \(refusedAttribute)."
        )
    }

    /// Hands the staged items to the node, and moves those that they replace aside. No pod may use the latter.
    package func adopt(console: Console) {
        let now = SystemWallClock().now().secondsSinceEpoch
        var places: Set<String> = []
        for item in self.unpacked {
            do {
                places.formUnion(try self.directory.adopt(item, replaces: self.replaces, now: now))
            } catch {
                self.giveUp(item, after: error, console: console)
            }
        }
        guard !places.isEmpty else { return }
        console.about(.restoredData).line(
            "The former data of the volumes are kept in \(places.sorted().joined(separator: ", "))."
        )
    }

    /// Waits until the running cluster has made the restored volumes live, and says so if it has not.
    package func awaitActivation(console: Console) async throws {
        let restored = Set(self.unpacked)
        guard !restored.isEmpty else { return }
        let isActive = try await becomesTrue(within: Self.activationTimeout, every: .milliseconds(200)) {
            let volumes = Dictionary(
                grouping: try self.directory.copies().filter { restored.contains($0.volume) },
                by: \.volume
            )
            // The backup of a volume that has moved away only becomes one of its copies.
            return volumes.values.allSatisfy {
                $0[.live] != nil || ($0[.moved] != nil && $0[.restored]?.isChosen != true)
            }
        }
        guard !isActive else { return }
        console.about(.restoredData).line(
            "Pods do not get all restored volumes yet: \(command: .status) on a control plane says why."
        )
    }

    /// Removes what `stage` has written and `adopt` has not taken.
    package func discardStaged() { try? self.directory.discardStaged() }

    /// Returns the error about the items that some restorations could not restore; nil if there are none. It is thrown
    /// once all else has been done.
    package static func failure(among restorations: [VolumeRestoration]) -> BootstrapError? {
        let failures = restorations.flatMap(\.failures)
        guard !failures.isEmpty else { return nil }
        let advice =
            "None of their data on this machine were erased. Remove the cause and restore again right away, "
            + "since that also takes back all that has changed meanwhile"
        let list = failures.joined(separator: "; ")
        return BootstrapError(.file, "all else is restored, but not these volumes: \(list). \(advice)")
    }

    /// The warning comes at once, since a later step may fail before `failure` is asked for.
    private func giveUp(_ item: String, after error: any Error, console: Console) {
        console.about(.restoredData).warning("the volume \(item) of \(self.node) is not restored: \(error).")
        self.unpacked.removeAll { $0 == item }
        self.failures.append("\(item) of \(self.node): \(error)")
    }
}
