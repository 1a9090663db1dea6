package import KubernetesAPI
package import Wire

/// Handles the feature gates that are off by default in Kubernetes 1.32. Their fields are dropped from a write, unless
/// the object already used the feature or the gate is enabled.
package enum DisabledFeatures {
    /// The feature-gated fields of one message type.
    private struct Plan {
        struct Field {
            var number: Int
            var feature: String
            /// The field's value while the feature is disabled; nil: unset.
            var standard: Value?
        }

        var fields: [Field] = []
        /// The message fields that contain feature-gated fields.
        var children: [Int] = []
    }

    private static let features: Set<String> = [
        "ClusterTrustBundleProjection", "CoordinatedLeaderElection", "DynamicResourceAllocation", "ImageVolume",
        "InPlacePodVerticalScaling", "InPlacePodVerticalScalingAllocatedStatus", "PodLevelResources", "ProcMountType",
        "ResourceHealthStatus", "SELinuxChangePolicy", "SupplementalGroupsPolicy", "UserNamespacesSupport",
        "VolumeAttributesClass", "MaxUnavailableStatefulSet", "DRAAdminAccess", "DRAResourceClaimDeviceStatus",
    ]

    /// The feature gates of fields for which the schema names none.
    private static let others = [
        "k8s.io.api.core.v1.PodSpec.hostUsers": "UserNamespacesSupport",
        "k8s.io.api.core.v1.SecurityContext.procMount": "ProcMountType",
        "k8s.io.api.apps.v1.RollingUpdateStatefulSetStrategy.maxUnavailable": "MaxUnavailableStatefulSet",
    ]

    private static let plans: [MessageSchema: Plan] = {
        var plans: [MessageSchema: Plan] = [:]
        // A node may report its runtime's features regardless of feature gates.
        for schema in MessageSchema.all where schema.shortName != "NodeRuntimeHandlerFeatures" {
            let fields = schema.fields.compactMap { field -> Plan.Field? in
                let feature = field.featureGate ?? Self.others["\(schema.name).\(field.name)"]
                guard let feature, Self.features.contains(feature) else { return nil }
                let standard: Value? = feature == "ProcMountType" ? .string("Default") : nil
                return Plan.Field(number: field.number, feature: feature, standard: standard)
            }
            if !fields.isEmpty { plans[schema] = Plan(fields: fields) }
        }
        let schemas = MessageSchema.holders(of: Set(plans.keys))
        for schema in schemas {
            let children = schema.fields.filter { field in field.message.map(schemas.contains) ?? false }
            plans[schema, default: Plan()].children = children.map(\.number)
        }
        return plans
    }()

    /// Removes the fields of disabled features.
    /// - Parameters:
    ///   - old: the object before the change; nil on create.
    ///   - gates: the feature gates that are enabled.
    package static func drop(
        from object: inout Message,
        unlessIn old: Message?,
        _ gates: FeatureGates = FeatureGates()
    ) {
        var features: Set<String> = []
        Self.collect(from: object, &features)
        features = features.filter { !(Feature(rawValue: $0).map(gates.has) ?? false) }
        guard !features.isEmpty else { return }
        var known: Set<String> = []
        if let old { Self.collect(from: old, &known) }
        features.subtract(known)
        if !features.isEmpty { Self.drop(features, from: &object) }
    }

    /// Finds the features that an object makes use of.
    private static func collect(from message: Message, _ features: inout Set<String>) {
        guard let plan = Self.plans[message.schema] else { return }
        for field in plan.fields {
            if let value = message[field.number], value != field.standard { features.insert(field.feature) }
        }
        for number in plan.children {
            switch message[number] {
            case .message(let inner): Self.collect(from: inner, &features)
            case .list(let values):
                for case .message(let inner) in values { Self.collect(from: inner, &features) }
            default: break
            }
        }
    }

    private static func drop(_ features: Set<String>, from message: inout Message) {
        guard let plan = Self.plans[message.schema] else { return }
        if message.schema == CoreV1.PodSpec.schema, features.contains("ImageVolume") {
            var spec = CoreV1.PodSpec(underlying: message)
            Self.dropImageVolumes(from: &spec)
            message = spec.underlying
        }
        for field in plan.fields where features.contains(field.feature) && message[field.number] != nil {
            message[field.number] = field.standard
        }
        for number in plan.children {
            switch message[number] {
            case .message(var inner):
                Self.drop(features, from: &inner)
                message[number] = .message(inner)
            case .list(let values):
                message[number] = .list(
                    values.map { value in
                        guard case .message(var inner) = value else { return value }
                        Self.drop(features, from: &inner)
                        return .message(inner)
                    }
                )
            default: break
            }
        }
    }

    /// Removes image volumes entirely, together with their mounts.
    private static func dropImageVolumes(from spec: inout CoreV1.PodSpec) {
        let names = Set(spec.volumes.filter { $0.volumeSource.image != nil }.map(\.name))
        guard !names.isEmpty else { return }
        spec.volumes.removeAll { names.contains($0.name) }
        for index in spec.containers.indices {
            spec.containers[index].volumeMounts.removeAll { names.contains($0.name) }
        }
        for index in spec.initContainers.indices {
            spec.initContainers[index].volumeMounts.removeAll { names.contains($0.name) }
        }
        for index in spec.ephemeralContainers.indices {
            spec.ephemeralContainers[index].ephemeralContainerCommon.volumeMounts.removeAll { names.contains($0.name) }
        }
    }
}
