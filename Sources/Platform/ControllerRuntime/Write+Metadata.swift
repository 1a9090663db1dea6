package import Documents
package import KubernetesAPI
internal import KubernetesClient
internal import Wire

extension Write {
    /// Changes fields of the metadata of an object that nobody else has changed since it was read. It is a patch:
    /// the roles of controllers let them replace objects of their own kind, but not, as a rule, others.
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

    /// The same for an object's owners.
    package static func patchOwners(
        _ owners: [MetaV1.OwnerReference],
        of metadata: MetaV1.ObjectMeta,
        in resource: GroupVersionResource
    ) -> Write {
        .patchMetadata(metadata, in: resource, ["ownerReferences": .array(owners.map(\.underlying.jsonValue))])
    }

    /// The same for an object's finalizers.
    package static func patchFinalizers(
        _ finalizers: [String],
        of metadata: MetaV1.ObjectMeta,
        in resource: GroupVersionResource
    ) -> Write {
        .patchMetadata(metadata, in: resource, ["finalizers": .array(finalizers.map { .string($0) })])
    }
}
