internal import KubernetesAPI

/// Adds the finalizer that keeps a deleted PV, PVC or VolumeAttributesClass until it is unused. The protection
/// controllers remove it.
struct StorageProtection: AdmissionStep {
    static let claimFinalizer = "kubernetes.io/pvc-protection"
    static let volumeFinalizer = "kubernetes.io/pv-protection"
    static let attributesClassFinalizer = "kubernetes.io/vac-protection"

    func admit(_ attributes: inout AdmissionAttributes) async throws {
        guard attributes.operation == .create, attributes.subresource.isEmpty else { return }
        switch attributes.object.schema {
        case CoreV1.PersistentVolumeClaim.schema: Self.add(Self.claimFinalizer, to: &attributes.object)
        case CoreV1.PersistentVolume.schema: Self.add(Self.volumeFinalizer, to: &attributes.object)
        case StorageV1.VolumeAttributesClass.schema: Self.add(Self.attributesClassFinalizer, to: &attributes.object)
        default: break
        }
    }

    private static func add(_ finalizer: String, to object: inout Message) {
        guard !object.objectMeta.finalizers.contains(finalizer) else { return }
        object.objectMeta.finalizers.append(finalizer)
    }
}
