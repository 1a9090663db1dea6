package import KubernetesAPI
package import KubernetesClient

/// An object that messages can name and requests can address, such as a `Manifest` or a pod.
package protocol NamedObject {
    var resource: ServedResource { get }
    var metadata: MetaV1.ObjectMeta { get }
    var name: String { get }
    var namespace: String? { get }
    var uid: String { get }
}

extension NamedObject {
    package var name: String { self.metadata.name }
    package var namespace: String? { self.metadata.namespace.nonEmpty }
    package var uid: String { self.metadata.uid }
    /// The UIDs in its owner references.
    package var ownerUIDs: [String] { self.metadata.ownerReferences.map(\.uid) }
    /// True once its deletion has been asked for.
    package var isBeingDeleted: Bool { self.metadata.deletionTimestamp != nil }
    /// Its namespace and name.
    package var key: ObjectKey { ObjectKey(namespace: self.namespace ?? "", name: self.name) }
    /// "deployment.apps/web".
    package var title: String { "\(self.resource.objectPrefix)/\(self.name)" }
    /// The title, without the group of a built-in kind: `deployment/web`.
    package var shortTitle: String {
        self.resource.schema == nil ? self.title : "\(self.resource.kind.lowercased())/\(self.name)"
    }

    /// The request about this object.
    package func request(_ verb: APIVerb) -> APIRequest {
        APIRequest(
            verb,
            self.resource.groupVersionResource,
            namespace: self.namespace,
            name: verb == .create ? nil : self.name
        )
    }
}

extension NamedObject where Self: BuiltInObject {
    package var resource: ServedResource { ServedResource(Self.self) }
}

extension AppsV1.ReplicaSet: NamedObject {}
extension BatchV1.Job: NamedObject {}
extension CoreV1.Node: NamedObject {}
extension CoreV1.PersistentVolumeClaim: NamedObject {}
extension CoreV1.Pod: NamedObject {}
extension CoreV1.Service: NamedObject {}
extension NetworkingV1.Ingress: NamedObject {}
