extension Write {
    /// Adds a finalizer, which keeps a deleted object until the controller has cleaned up after it.
    ///
    /// Return this write alone, before creating anything that needs cleaning up. It changes the object, which is then
    /// reconciled again.
    ///
    /// - Parameters:
    ///   - finalizer: A name with a domain, such as `example.com/bucket`.
    ///   - object: The object. The write fails if it has changed since it was read.
    public static func addFinalizer<T: KubernetesObject>(_ finalizer: String, to object: T) -> Write {
        var all = object.metadata.finalizers
        if !all.contains(finalizer) { all.append(finalizer) }
        return .patchFinalizers(all, of: object.metadata, in: T.resource).aimed(at: object)
    }

    /// Removes a finalizer. A deleted object disappears with its last one.
    ///
    /// - Parameters:
    ///   - finalizer: The finalizer's name.
    ///   - object: The object. The write fails if it has changed since it was read.
    public static func removeFinalizer<T: KubernetesObject>(_ finalizer: String, from object: T) -> Write {
        let rest = object.metadata.finalizers.filter { $0 != finalizer }
        return .patchFinalizers(rest, of: object.metadata, in: T.resource).aimed(at: object)
    }

    /// Patches an object's metadata, provided that the object is unchanged since it was read. It is a patch because the
    /// RBAC roles of controllers usually allow updates only of their own kind.
    package static func patchMetadata(
        _ metadata: MetaV1.ObjectMeta,
        in resource: GroupVersionResource,
        _ changes: JSONObject
    ) -> Write {
        var patch = changes
        patch["uid"] = .string(metadata.uid)
        patch["resourceVersion"] = .string(metadata.resourceVersion)
        return Write(.patch(resource, ObjectKey(metadata), ["metadata": .object(patch)])).tolerating(.notFound)
    }

    /// Patches an object's owner references, provided that the object is unchanged since it was read.
    package static func patchOwners(
        _ owners: [MetaV1.OwnerReference],
        of metadata: MetaV1.ObjectMeta,
        in resource: GroupVersionResource
    ) -> Write {
        .patchMetadata(metadata, in: resource, ["ownerReferences": .array(owners.map(\.underlying.jsonValue))])
    }

    /// Patches an object's finalizers, provided that the object is unchanged since it was read.
    package static func patchFinalizers(
        _ finalizers: [String],
        of metadata: MetaV1.ObjectMeta,
        in resource: GroupVersionResource
    ) -> Write {
        .patchMetadata(metadata, in: resource, ["finalizers": .array(finalizers.map { .string($0) })])
    }
}
