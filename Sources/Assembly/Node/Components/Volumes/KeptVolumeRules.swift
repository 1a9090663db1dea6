internal import Controllers
internal import Kubelet
internal import KubernetesAPI
package import KubernetesClient
package import Linux
package import NodeConfiguration
internal import Reporting
internal import Supervision
internal import VolumeCopies

/// The conditions under which the kept data of deleted volumes are erased, by their node or by a person.
package enum KeptVolumeRules {
    private static let questionTimeout = Duration.seconds(5)

    /// Returns the test for a disk on which kept volumes give way, by the kubelet's eviction thresholds.
    package static func shortageTest(_ options: ClusterOptions) throws -> @Sendable (FileSystemUsage) -> Bool {
        let thresholds = try options.kubeletConfiguration().evictionThresholds
        return { disk in thresholds.contains { $0.isMet(on: disk) } }
    }

    /// Asks the API whether a deleted volume is still deleted. A node may not read one that is on another node.
    /// - Throws: the client's error, or a `BootstrapError` if the API does not answer in time.
    package static func isStillDeleted(_ id: String, asking client: KubernetesClient) async throws -> Bool {
        let silence = "the API server does not say whether \(id) is still deleted"
        return try await withTimeLimit(Self.questionTimeout, message: silence) {
            do {
                return VolumeBinding.mayErase(try await client.get(CoreV1.PersistentVolume.self, name: id).localBinding)
            } catch let error as StatusError where error.isNotFound || error.isForbidden {
                return error.isNotFound
            }
        }
    }

    /// Throws a `BootstrapError` during a restore, which counts on the copies that it has found. While it fills the
    /// disk with its files, the API is still the former one. It blocks.
    package static func checkIsNotBeingRestored(_ options: ClusterOptions) throws {
        let directories = [options.dataDirectory, NodePlacement(options).commandDirectory]
        guard directories.contains(where: { OperationJournal(dataDirectory: $0).isRestoring }) else { return }
        let text = "a restore is running or unfinished, and may need all copies of volumes: see \(command: .status)"
        throw BootstrapError(.notReady, text)
    }
}
