internal import KubernetesAPI
internal import Wire

/// The cross-field rules of each kind.
enum ValidationRules {
    typealias CreateRule = @Sendable (Message) -> [FieldError]
    typealias PartRule = @Sendable (_ object: Message, _ old: Message, _ subresource: String) -> [FieldError]
    typealias UpdateRule = @Sendable (_ object: Message, _ old: Message) -> [FieldError]

    /// The rules for every object of a kind, by message type.
    static let create = Self.table.create
    /// The additional rules on create, by message type.
    static let creation = Self.table.creation
    /// The rules on update, by message type.
    static let update = Self.table.update
    /// The kinds whose update errors are listed before the object's own errors. For most kinds they come after.
    static let changesFirst: Set<MessageSchema> = [
        CoreV1.Service.schema, CoreV1.ConfigMap.schema, CoreV1.Secret.schema, NetworkingV1.IngressClass.schema,
    ]

    /// The rules for subresource updates, by message type.
    static let part = Self.table.part
    /// The rules of the subresource `status`, by message type.
    static let status = Self.table.status

    private static let table: Registration = {
        var table = Registration()
        PodRules.register(&table)
        PodStatusRules.register(&table)
        WorkloadStatusRules.register(&table)
        NamespaceRules.register(&table)
        WorkloadRules.register(&table)
        StatefulSetRules.register(&table)
        DaemonSetRules.register(&table)
        JobRules.register(&table)
        CronJobRules.register(&table)
        ServiceSpecRules.register(&table)
        ServiceCIDRRules.register(&table)
        EndpointRules.register(&table)
        IngressRules.register(&table)
        IngressClassRules.register(&table)
        NetworkPolicyRules.register(&table)
        ConfigMapRules.register(&table)
        SecretRules.register(&table)
        NodeRules.register(&table)
        RuntimeClassRules.register(&table)
        EventRules.register(&table)
        RoleRules.register(&table)
        RoleBindingRules.register(&table)
        SigningRequestRules.register(&table)
        TrustBundleRules.register(&table)
        PodCertificateRules.register(&table)
        VolumeClaimRules.register(&table)
        StorageClassRules.register(&table)
        StorageDriverRules.register(&table)
        StorageMigrationRules.register(&table)
        VolumeAttachmentRules.register(&table)
        ResourceClaimRules.register(&table)
        ResourceSliceRules.register(&table)
        DeviceTaintRules.register(&table)
        ResourceQuotaRules.register(&table)
        LimitRangeRules.register(&table)
        PolicyRules.register(&table)
        AutoscalerRules.register(&table)
        FlowSchemaRules.register(&table)
        PriorityLevelRules.register(&table)
        DefinitionRules.register(&table)
        WebhookRules.register(&table)
        AdmissionPolicyRules.register(&table)
        APIServiceRules.register(&table)
        return table
    }()

    /// Collects rules on typed views.
    struct Registration {
        fileprivate(set) var create: [MessageSchema: CreateRule] = [:]
        fileprivate(set) var creation: [MessageSchema: CreateRule] = [:]
        fileprivate(set) var update: [MessageSchema: UpdateRule] = [:]
        fileprivate(set) var part: [MessageSchema: PartRule] = [:]
        fileprivate(set) var status: [MessageSchema: UpdateRule] = [:]

        mutating func always<T: TypedMessage>(_ type: T.Type, _ rule: @escaping @Sendable (T) -> [FieldError]) {
            self.create[T.schema] = { rule(T(underlying: $0)) }
        }

        mutating func onCreate<T: TypedMessage>(_ type: T.Type, _ rule: @escaping @Sendable (T) -> [FieldError]) {
            self.creation[T.schema] = { rule(T(underlying: $0)) }
        }

        mutating func onUpdate<T: TypedMessage>(
            _ type: T.Type,
            _ rule: @escaping @Sendable (_ object: T, _ old: T) -> [FieldError]
        ) {
            self.update[T.schema] = { rule(T(underlying: $0), T(underlying: $1)) }
        }

        mutating func onStatus<T: TypedMessage>(
            _ type: T.Type,
            _ rule: @escaping @Sendable (_ object: T, _ old: T) -> [FieldError]
        ) {
            self.status[T.schema] = { rule(T(underlying: $0), T(underlying: $1)) }
        }

        mutating func onPart<T: TypedMessage>(
            _ type: T.Type,
            _ rule: @escaping @Sendable (_ object: T, _ old: T, _ subresource: String) -> [FieldError]
        ) {
            self.part[T.schema] = { rule(T(underlying: $0), T(underlying: $1), $2) }
        }
    }
}
