internal import Core
internal import KubernetesAPI

/// Computes the hash that identifies a pod template in names and labels.
enum TemplateHash {
    /// Returns the FNV-1a hash of the template and its collision count, encoded as a name suffix.
    static func name(of template: CoreV1.PodTemplateSpec, collisionCount: Int32?) -> String {
        var bytes = template.protobuf()
        if let collisionCount { bytes += withUnsafeBytes(of: collisionCount.littleEndian) { Array($0) } }
        return GeneratedName.suffix(hash: FNV1a.hash32(bytes))
    }
}
