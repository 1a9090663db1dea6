package import DesiredObjects
internal import Kubelet
internal import Linux
package import NodeConfiguration
internal import NodeState
package import Reporting
package import StateFiles

extension ManifestDirectory {
    /// The directory of the node that has these options.
    package init(_ options: ClusterOptions) {
        let path = ClusterLayout(options).manifests
        self.init(path: path, hasStaticPods: options.kubelet.staticPodPath ?? path == path)
    }

    /// The findings about the files of static pods. Blocks.
    package var staticPodFindings: [Finding] {
        self.list().filter { self.hasStaticPods && !$0.key.contains("/") && $0.value != nil }.keys.sorted().compactMap {
            file in
            let path = "\(self.path)/\(file)"
            guard let bytes = try? Files.read(path), StaticPodFile(bytes) == .pod else { return nil }
            return StaticPodFile.problem(in: bytes).map {
                Finding(.manifest, "the static pod of \(path) is faulty", cause: $0, remedy: "correct the file")
            }
        }
    }

    /// The findings of a worker, which has no right to apply anything. Blocks.
    package var workerFindings: [Finding] {
        Set(self.read(self.list()).objects.map(\.reference.file)).sorted().map { file in
            Finding(
                .manifest,
                "the manifest \(self.path)/\(file) is not applied",
                cause: "it is not a static pod, and this node is a worker",
                remedy: "move it to the same directory of a control plane"
            )
        }
    }
}

extension ClusterLayout {
    /// The file of the `ManifestRecord`.
    package var manifestFile: NodeStateFile<ManifestRecord> { self.file(self.manifestRecord, formerly: .bare) }
}
