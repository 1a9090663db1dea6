internal import KubernetesAPI

/// The hash that tells whether a running container was created from the current spec.
enum ContainerHash {
    /// Hashes the container's name and its image, which may change in a running pod (32-bit FNV-1a).
    static func of(_ container: CoreV1.Container) -> String {
        var hash: UInt32 = 2_166_136_261
        for byte in Array(container.name.utf8) + [0] + Array(container.image.utf8) {
            hash = (hash ^ UInt32(byte)) &* 16_777_619
        }
        return String(hash, radix: 16)
    }
}
