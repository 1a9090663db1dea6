internal import APIRules
internal import KubernetesAPI

/// Turns an object from one version of its kind into another, for the few kinds that are served in several.
enum VersionConversion {
    /// Names of fields that differ between `v1` and `events.k8s.io/v1` events.
    private static let eventNames: [(core: String, events: String)] = [
        ("involvedObject", "regarding"), ("message", "note"), ("source", "deprecatedSource"),
        ("firstTimestamp", "deprecatedFirstTimestamp"), ("lastTimestamp", "deprecatedLastTimestamp"),
        ("count", "deprecatedCount"), ("reportingComponent", "reportingController"),
    ]

    /// The object as `schema` has it; the object itself when that is its schema.
    static func convert(_ object: Message, to schema: MessageSchema) -> Message {
        if object.schema == schema { return Self.withoutForeignParts(object) }
        switch schema.name {
        case "k8s.io.api.events.v1.Event":
            return Self.rename(object, to: schema, Self.eventNames.map { ($0.core, $0.events) })
        case "k8s.io.api.core.v1.Event":
            return Self.rename(object, to: schema, Self.eventNames.map { ($0.events, $0.core) })
        case AutoscalingV1.HorizontalPodAutoscaler.schema.name:
            return AutoscalerConversion.toV1(AutoscalingV2.HorizontalPodAutoscaler(underlying: object)).underlying
        case AutoscalingV2.HorizontalPodAutoscaler.schema.name:
            return AutoscalerConversion.toV2(AutoscalingV1.HorizontalPodAutoscaler(underlying: object)).underlying
        case _ where schema.group == object.schema.group && schema.shortName == object.schema.shortName:
            return FieldConversion.convert(object, to: schema)
        default:
            return object
        }
    }

    /// Removes the `v1` conversion annotations from a `v2` autoscaler.
    private static func withoutForeignParts(_ object: Message) -> Message {
        guard object.schema == AutoscalingV2.HorizontalPodAutoscaler.schema else { return object }
        let metadata = AutoscalerAnnotations.drop(from: object.objectMeta)
        guard metadata != object.objectMeta else { return object }
        var object = object
        object.objectMeta = metadata
        return object
    }

    private static func rename(_ object: Message, to schema: MessageSchema, _ names: [(String, String)]) -> Message {
        var result = Message(schema)
        let names = Dictionary(names, uniquingKeysWith: { first, _ in first })
        for entry in object.setFields {
            guard let json = object.schema.field(number: Int(entry.number))?.json else { continue }
            result[json: names[json] ?? json] = Self.adopt(entry.value, as: schema, name: names[json] ?? json)
        }
        return result
    }

    /// Converts an event's `series`, which is a distinct message with equal fields in each of the two versions.
    private static func adopt(_ value: Value, as schema: MessageSchema, name: String) -> Value {
        guard case .message(let inner) = value, let target = schema.field(json: name)?.message,
            target != inner.schema
        else { return value }
        return .message(Self.rename(inner, to: target, []))
    }
}
