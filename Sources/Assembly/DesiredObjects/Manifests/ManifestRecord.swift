package import Reporting
internal import StateFiles

/// The objects that a control plane has taken from its manifests, and what `martlet status` says about them.
///
/// It lies beside the manifests and not in the store, so that a backup that is restored on a machine without the
/// manifests does not lose their objects.
package struct ManifestRecord: StateValue, Codable, Equatable {
    package static let version = 1

    /// The objects of the files, and those that are still to be pruned.
    package var objects: [ManifestObject.Reference] = []
    package var findings: [Finding] = []
    /// The inode of the directory in which the files were last seen.
    var directoryInode: UInt64?
}
