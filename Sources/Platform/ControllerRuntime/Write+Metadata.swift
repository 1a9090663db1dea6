package import Documents
package import KubernetesAPI
internal import KubernetesClient
internal import Wire

extension Write {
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
