internal import Core
internal import KubernetesAPI
internal import Wire

/// The fields that a write may not change, by kind.
///
/// This lists only unconditionally immutable fields; the others have rules of their own.
enum ImmutableFields {
    /// An immutable field, with the path and message of its error if they differ from the usual ones.
    struct Field: ExpressibleByStringLiteral {
        var path: String
        /// The path that Kubernetes reports in the error, which may differ from the real one.
        var place: String
        var forbidden: String?
        var isDeclarative = false

        init(stringLiteral path: String) { self.init(path) }

        init(_ path: String, place: String? = nil, forbidden: String? = nil) {
            self.path = path
            self.place = place ?? path
            self.forbidden = forbidden
        }

        /// A field that Kubernetes' declarative validation guards.
        static func declared(_ path: String) -> Field {
            var field = Field(path)
            field.isDeclarative = true
            return field
        }
    }

    /// The immutable fields by message type; `DeclaredPathTests` checks the paths against the schema.
    static let table: [MessageSchema: [Field]] = [
        AppsV1.Deployment.schema: ["spec.selector"],
        AppsV1.ReplicaSet.schema: ["spec.selector"],
        AppsV1.DaemonSet.schema: ["spec.selector"],
        AppsV1.StatefulSet.schema: [
            "spec.selector", "spec.volumeClaimTemplates", "spec.serviceName", "spec.podManagementPolicy",
        ],
        AppsV1.ControllerRevision.schema: ["data"],
        BatchV1.Job.schema: [
            "spec.selector", "spec.completionMode", "spec.podFailurePolicy", "spec.backoffLimitPerIndex",
            "spec.managedBy", "spec.successPolicy",
        ],
        CoreV1.Secret.schema: ["type"],
        CoreV1.PersistentVolume.schema: [Field("spec.volumeMode", place: "volumeMode")],
        CoreV1.PersistentVolumeClaim.schema: [Field("spec.volumeMode", place: "volumeMode")],
        CoreV1.ResourceQuota.schema: ["spec.scopes"],
        DiscoveryV1.EndpointSlice.schema: [.declared("addressType")],
        NetworkingV1.IPAddress.schema: [.declared("spec.parentRef")],
        NetworkingV1.IngressClass.schema: ["spec.controller"],
        NodeV1.RuntimeClass.schema: [.declared("handler")],
        RBACV1.ClusterRoleBinding.schema: ["roleRef"],
        RBACV1.RoleBinding.schema: ["roleRef"],
        SchedulingV1.PriorityClass.schema: [
            Field("value", forbidden: "may not be changed in an update."), "preemptionPolicy",
        ],
        StorageV1.CSIDriver.schema: [
            Field("spec.attachRequired", place: "spec.attachedRequired"), "spec.volumeLifecycleModes",
        ],
        StorageV1.CSIStorageCapacity.schema: ["nodeTopology", "storageClassName"],
        StorageV1.StorageClass.schema: ["provisioner", "parameters", "reclaimPolicy", "volumeBindingMode"].map(
            Field.declared
        ),
        StorageMigrationV1.StorageVersionMigration.schema: ["spec"],
        StorageV1.VolumeAttachment.schema: [.declared("spec")],
        StorageV1.VolumeAttributesClass.schema: [
            Field("driverName", forbidden: "updates to driverName are forbidden."),
            Field("parameters", forbidden: "updates to parameters are forbidden."),
        ],
        CertificatesV1.ClusterTrustBundle.schema: ["spec.signerName"],
        CertificatesV1.CertificateSigningRequest.schema: ["spec"],
        CertificatesV1.PodCertificateRequest.schema: ["spec"],
        ResourceV1.ResourceClaim.schema: [.declared("spec")],
        ResourceV1.ResourceClaimTemplate.schema: ["spec"],
        ResourceV1.ResourceSlice.schema: ["spec.pool.name", "spec.driver", "spec.nodeName"],
    ]

    static func errors(_ object: Message, from old: Message) -> [FieldError] {
        (Self.table[object.schema] ?? []).flatMap { field -> [FieldError] in
            guard let path = MessagePath(object.schema, field.path) else { return [] }
            let value = path.value(in: object)
            guard value != path.value(in: old) else { return [] }
            let place = FieldPath(field.place)
            if let forbidden = field.forbidden { return [.forbidden(place, forbidden)] }
            return field.isDeclarative ? Check.changed(place) : [.invalid(place, BadValue(value), Check.immutable)]
        }
    }
}
