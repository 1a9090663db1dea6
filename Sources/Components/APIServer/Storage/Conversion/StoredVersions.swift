internal import APIRules
internal import KubernetesAPI

/// Reads objects that kube-apiserver has stored in another API version than Martlet does.
///
/// An object stays in the storage version of the release that last wrote it. Most kinds have the same protobuf fields
/// in all their versions, as FlowSchemas, admission policies, VolumeAttributesClasses and ClusterTrustBundles do, and
/// need no conversion. `StoredDefinition` reads CRDs, which are stored as JSON.
enum StoredVersions {
    /// The error for a version that has no conversion.
    struct Unsupported: Error, CustomStringConvertible {
        let description: String
    }

    private typealias Conversion = @Sendable (MessageSchema, [UInt8]) throws -> Message

    private static let unchanged: Conversion = { try Message($0, protobuf: $1) }

    /// The kinds whose versions differ, with the other versions that can be read. Kubernetes 1.31 redesigned the kinds
    /// of `resource.k8s.io`, and cannot read their `v1alpha2` either.
    private static let conversions: [MessageSchema: [String: Conversion]] = [
        AutoscalingV2.HorizontalPodAutoscaler.schema: ["v1": Self.autoscaler],
        FlowControlV1.PriorityLevelConfiguration.schema: [
            "v1beta1": Self.unchanged, "v1beta2": Self.unchanged, "v1beta3": Self.priorityLevel,
        ],
        ResourceV1.ResourceClaim.schema: ["v1alpha3": Self.beta, "v1beta1": Self.beta, "v1beta2": Self.unchanged],
        ResourceV1.ResourceClaimTemplate.schema: [
            "v1alpha3": Self.beta, "v1beta1": Self.beta, "v1beta2": Self.unchanged,
        ],
        ResourceV1.ResourceSlice.schema: [
            "v1alpha3": Self.resourceSlice, "v1beta1": Self.beta, "v1beta2": Self.unchanged,
        ],
    ]

    /// True if stored bytes of the kind may have another layout than `schema`, and so must not be passed on undecoded.
    static func differ(for schema: MessageSchema) -> Bool { Self.conversions[schema] != nil }

    /// Decodes the object in an envelope, and converts it to the version of `schema`.
    static func decode(_ bytes: [UInt8], in envelope: StoredEnvelope, as schema: MessageSchema) throws -> Message {
        guard let known = Self.conversions[schema], envelope.apiVersion != schema.apiVersion else {
            return try bytes[envelope.raw].withUnsafeBufferPointer { try Message(schema, protobuf: $0) }
        }
        guard let convert = known[GroupVersionKind(apiVersion: envelope.apiVersion, kind: envelope.kind).version] else {
            throw Unsupported(
                description: "no kind \"\(envelope.kind)\" is registered for version \"\(envelope.apiVersion)\""
            )
        }
        return try convert(schema, Array(bytes[envelope.raw]))
    }

    private static func autoscaler(_ schema: MessageSchema, _ raw: [UInt8]) throws -> Message {
        VersionConversion.convert(try Message(AutoscalingV1.HorizontalPodAutoscaler.schema, protobuf: raw), to: schema)
    }

    /// `v1beta3` needs an annotation to tell zero shares from the default.
    private static func priorityLevel(_ schema: MessageSchema, _ raw: [UInt8]) throws -> Message {
        var level = try Message(schema, protobuf: raw)
        level.objectMeta.annotations["flowcontrol.k8s.io/v1beta3-preserve-zero-concurrency-shares"] = nil
        return level
    }

    private static func beta(_ schema: MessageSchema, _ raw: [UInt8]) throws -> Message {
        let kind = GroupVersionKind(group: "resource.k8s.io", version: "v1beta1", kind: schema.shortName)
        let stored = ResourceRegistry.schema(of: kind) ?? schema
        return FieldConversion.convert(try Message(stored, protobuf: raw), to: schema)
    }

    /// In `v1alpha3`, a value of `spec.devices[].basic.capacity` is a quantity, and not yet a message with one.
    private static func resourceSlice(_ schema: MessageSchema, _ raw: [UInt8]) throws -> Message {
        let path = [
            FieldNumber.ResourceSlice.spec, FieldNumber.ResourceSliceSpec.devices, FieldNumber.Device.basic,
            FieldNumber.BasicDevice.capacity, FieldNumber.MapEntry.value,
        ]
        return try Self.beta(schema, Self.nesting(raw, at: path[...]))
    }

    /// Moves each message at the end of a path of field numbers into a `DeviceCapacity`. Malformed bytes are kept,
    /// so that the decoder reports them.
    private static func nesting(_ message: [UInt8], at path: ArraySlice<Int>) -> [UInt8] {
        var result: [UInt8] = []
        guard let number = path.first else {
            result.appendField(FieldNumber.DeviceCapacity.value, message)
            return result
        }
        var cursor = ProtobufCursor(message.indices)
        var start = 0
        while let field = cursor.next(in: message.span) {
            if field.number == number {
                result.appendField(number, Self.nesting(Array(message[field.content]), at: path.dropFirst()))
            } else {
                result += message[start..<field.content.upperBound]
            }
            start = field.content.upperBound
        }
        return result + message[start...]
    }
}
