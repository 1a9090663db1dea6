internal import ControllerRuntime
internal import KubernetesAPI
internal import KubernetesClient

extension Reconciliation {
    /// Storage object in use protection: a live object has the finalizer, and a deleted one loses it once it is unused.
    static func protecting(_ object: some BuiltInObject, by finalizer: String, isUsed: () -> Bool) -> Reconciliation {
        var object = object
        switch (object.objectMeta.isDeleting, object.objectMeta.finalizers.contains(finalizer)) {
        case (false, false): object.objectMeta.finalizers.append(finalizer)
        case (true, true) where !isUsed(): object.objectMeta.finalizers.removeAll { $0 == finalizer }
        default: return Reconciliation()
        }
        return Reconciliation([.update(object).tolerating(.notFound)])
    }
}
