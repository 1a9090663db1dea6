internal import Core
internal import KubernetesAPI

/// Computes the hash that identifies a pod template in names and labels.
enum TemplateHash {
    /// Returns the FNV-1a hash of the template and its collision count, encoded as a name suffix.
    static func name(of template: CoreV1.PodTemplateSpec, collisionCount: Int32?) -> String {
        var hash: UInt32 = 0x811C_9DC5
        func add(_ byte: UInt8) { hash = (hash ^ UInt32(byte)) &* 0x0100_0193 }
        for byte in template.protobuf() { add(byte) }
        if let collisionCount {
            for shift in [0, 8, 16, 24] as [Int32] { add(UInt8(truncatingIfNeeded: collisionCount >> shift)) }
        }
        return GeneratedName.suffix(hash: hash)
    }
}
