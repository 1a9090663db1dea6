internal import KubernetesAPI

extension CoreV1.PodSpec {
    /// The image volumes (KEP-4639), as pseudo containers that never start, so that all images are pulled the same way.
    var imageVolumes: [CoreV1.Container] {
        self.volumes.compactMap { volume in
            volume.volumeSource.image.map { source in
                CoreV1.Container {
                    $0.name = Self.imageName(ofVolume: volume.name)
                    $0.image = source.reference
                    $0.imagePullPolicy = source.pullPolicy
                }
            }
        }
    }

    /// The pseudo container name of an image volume; no real container can have it.
    static func imageName(ofVolume name: String) -> String { "volume/\(name)" }
}
