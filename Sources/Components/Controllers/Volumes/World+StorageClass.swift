internal import KubernetesAPI
internal import KubernetesClient

extension World {
    /// Returns the StorageClass that a PVC names, or the one that stands in for it.
    func storageClass(of claim: CoreV1.PersistentVolumeClaim) -> StorageV1.StorageClass? {
        let name = claim.className
        if let found = self.get(StorageV1.StorageClass.self, ObjectKey(name: name)) { return found }
        let local = self.get(StorageV1.StorageClass.self, ObjectKey(name: StorageV1.StorageClass.localName))
        return local?.standingIn(for: name)
    }
}
