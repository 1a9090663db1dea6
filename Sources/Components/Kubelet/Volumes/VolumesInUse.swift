internal import Core
internal import Identity
internal import Linux

/// The attached volumes, of CSI and iSCSI, that are staged or that the node's pods use. They must not be detached.
struct VolumesInUse: Sendable {
    /// The volumes' names, as in the Node's `volumesInUse`.
    private(set) var names: Set<String> = []
    /// The reason why `names` may be incomplete.
    private(set) var failure: (any Error)?

    /// Reads the records of all pods. A pod whose records cannot be read does not hide those of the others. Blocking.
    /// - Parameter root: the kubelet's root directory.
    init(below root: String) {
        do {
            for pod in try PodPaths.directories(below: root) {
                do { try self.add(pod: pod) } catch { self.failure = error }
            }
            // These come last, because a volume has this record before its pod's record is removed.
            for staged in try StagedVolume.all(in: CSIPaths(root: root)) {
                do { try self.add(staged.get()) } catch { self.failure = error }
            }
        } catch {
            self.failure = error
        }
    }

    private mutating func add(_ volume: StagedVolume) {
        guard !volume.attachment.isEmpty else { return }
        self.names.insert(HashName.volumeInUse(handle: volume.handle, driver: volume.driver))
    }

    private mutating func add(pod directory: String) throws {
        for (_, record) in try CSIRecord.all(ofPod: directory) where !record.attachment.isEmpty {
            self.names.insert(HashName.volumeInUse(handle: record.handle, driver: record.driver))
        }
        for volume in try ISCSIDisk.persistentVolumes(ofPod: directory) {
            self.names.insert(HashName.volumeInUse(handle: volume, driver: LocalCSIDriver.name))
        }
    }

    /// Returns the list for the Node's status. A record that cannot be read is no sign that its volume is free, so
    /// no volume leaves the list meanwhile.
    func list(after previous: [String]) -> [String] {
        self.names.union(self.failure == nil ? [] : previous).sorted()
    }
}
