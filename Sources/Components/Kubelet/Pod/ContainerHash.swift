internal import KubernetesAPI

/// The hash that tells whether a running container was created from the current spec.
enum ContainerHash {
    /// Hashes the container's name and its image, which may change in a running pod (32-bit FNV-1a).
    static func of(_ container: CoreV1.Container) -> String {
        String(FNV1a.hash32("\(container.name)\0\(container.image)".utf8), radix: 16)
    }
}
