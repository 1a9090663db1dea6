internal import ControllerRuntime
internal import KubernetesAPI
internal import KubernetesClient

/// The expected pod count of a PodDisruptionBudget: the total scale of its pods' controllers.
struct PodScale {
    /// A controller of pods whose scale has not been read yet.
    struct Unread {
        var resource: GroupVersionResource
        var key: ObjectKey
        var uid: String
        /// The name of one of the controller's pods.
        var pod: String
    }

    /// The sizes by the controllers' uids: each counts once.
    private var sizes: [String: Int] = [:]
    private(set) var unread: [Unread] = []
    /// True if some pods have no controller.
    private(set) var hasUnmanagedPods = false
    /// The reason the count cannot be determined.
    private(set) var failure: String?

    var total: Int { self.sizes.values.reduce(0, +) }

    /// Creates the scale of no pods.
    init() {}

    init(of pods: [CoreV1.Pod], _ world: borrowing World) {
        for pod in pods where self.failure == nil {
            guard let reference = pod.metadata.controllerReference else {
                self.hasUnmanagedPods = true
                continue
            }
            let uid = reference.uid
            guard self.sizes[uid] == nil, !self.unread.contains(where: { $0.uid == uid }) else { continue }
            if let (uid, size) = Self.size(of: reference, pod.metadata.namespace, world) {
                self.sizes[uid] = size
            } else {
                self.look(for: reference, of: pod.metadata, world)
            }
        }
    }

    /// Returns a copy that includes the scales that were read for the unread controllers.
    func reading(_ scales: [Result<AutoscalingV1.Scale, any Error>]) -> PodScale {
        var scale = self
        for (owner, answer) in zip(self.unread, scales) where scale.failure == nil {
            switch answer {
            case .success(let found) where found.metadata.uid == owner.uid:
                scale.sizes[owner.uid] = Int(found.spec.replicas)
            case .failure(let error) where (error as? StatusError)?.isNotFound != true: scale.failure = "\(error)"
            case .success, .failure: scale.failure = Self.noController(of: owner.pod)
            }
        }
        scale.unread = []
        return scale
    }

    private static func size(
        of reference: MetaV1.OwnerReference,
        _ namespace: String,
        _ world: borrowing World
    ) -> (uid: String, size: Int)? {
        if let set = Self.owner(AppsV1.ReplicaSet.self, reference: reference, namespace: namespace, in: world) {
            if let parent = set.metadata.controllerReference,
                let deployment = Self.owner(AppsV1.Deployment.self, reference: parent, namespace: namespace, in: world)
            {
                return (parent.uid, Int(deployment.spec.replicas ?? 1))
            }
            return (reference.uid, set.replicas)
        }
        if let set = Self.owner(AppsV1.StatefulSet.self, reference: reference, namespace: namespace, in: world) {
            return (reference.uid, Int(set.spec.replicas ?? 1))
        }
        return Self.owner(CoreV1.ReplicationController.self, reference: reference, namespace: namespace, in: world).map
        {
            (reference.uid, $0.replicas)
        }
    }

    private static func owner<T: BuiltInObject>(
        _ type: T.Type,
        reference: MetaV1.OwnerReference,
        namespace: String,
        in world: borrowing World
    ) -> T? {
        guard reference.isOwner(ofKind: T.self) else { return nil }
        let owner = world.get(T.self, ObjectKey(namespace: namespace, name: reference.name))
        return owner?.objectMeta.uid == reference.uid ? owner : nil
    }

    /// Looks up a controller of any other kind, which has a size only if it has the `scale` subresource.
    private mutating func look(
        for reference: MetaV1.OwnerReference,
        of pod: MetaV1.ObjectMeta,
        _ world: borrowing World
    ) {
        let kind = GroupVersionKind(apiVersion: reference.apiVersion, kind: reference.kind)
        if let definition = ResourceRegistry.builtIn.resource(of: kind) {
            let hasScale = definition.subresources.contains { $0.name == "scale" }
            let resource = definition.groupVersionResource.groupResource
            self.failure = hasScale ? Self.noController(of: pod.name) : Self.noScale(resource)
        } else if let custom = world.customResources.first(where: { $0.groupKind == kind.groupKind }) {
            guard custom.hasScale else {
                self.failure = Self.noScale(custom.resource.groupResource)
                return
            }
            let key = ObjectKey(namespace: custom.isNamespaced ? pod.namespace : "", name: reference.name)
            self.unread.append(Unread(resource: custom.resource, key: key, uid: reference.uid, pod: pod.name))
        } else {
            self.failure = "no matches for kind \"\(reference.kind)\" in version \"\(reference.apiVersion)\""
        }
    }

    private static func noController(of pod: String) -> String { "found no controllers for pod \"\(pod)\"" }

    private static func noScale(_ resource: GroupResource) -> String {
        "\(resource) does not implement the scale subresource"
    }
}
