internal import KubernetesAPI

extension CoreV1.Node {
    /// A reference by which an object is deleted with this Node.
    var ownerReference: MetaV1.OwnerReference {
        MetaV1.OwnerReference(apiVersion: "v1", kind: "Node", name: self.metadata.name, uid: self.metadata.uid)
    }
}
