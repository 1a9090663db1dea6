internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// A work queue key of a controller that reconciles several resources. It says which object it stands for, so that a
/// crash report can name that object.
protocol ResourceKey {
    /// The object; nil if the key stands for none.
    var subject: (resource: GroupVersionResource, key: ObjectKey)? { get }
}

extension GarbageKey: ResourceKey {
    var subject: (resource: GroupVersionResource, key: ObjectKey)? { (self.resource, self.object) }
}

extension VolumeBinderController.Key: ResourceKey {
    var subject: (resource: GroupVersionResource, key: ObjectKey)? {
        switch self {
        case .claim(let key): (CoreV1.PersistentVolumeClaim.resource, key)
        case .volume(let key): (CoreV1.PersistentVolume.resource, key)
        }
    }
}

extension PodGarbageController.Key: ResourceKey {
    var subject: (resource: GroupVersionResource, key: ObjectKey)? {
        if case .pod(let key) = self { (CoreV1.Pod.resource, key) } else { nil }
    }
}
