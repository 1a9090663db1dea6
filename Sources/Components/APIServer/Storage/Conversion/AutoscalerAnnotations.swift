internal import Documents
internal import KubernetesAPI

/// The annotations by which autoscalers of `autoscaling/v1` keep what only `v2` has fields for. No stored object has
/// them.
enum AutoscalerAnnotations {
    private typealias Behavior = AutoscalingV2.HorizontalPodAutoscalerBehavior

    private static let prefix = "autoscaling.alpha.kubernetes.io/"
    private static let metrics = prefix + "metrics"
    private static let currentMetrics = prefix + "current-metrics"
    private static let behavior = prefix + "behavior"
    private static let conditions = prefix + "conditions"

    static func drop(from metadata: MetaV1.ObjectMeta) -> MetaV1.ObjectMeta {
        let names = [Self.metrics, Self.currentMetrics, Self.behavior, Self.conditions]
        guard names.contains(where: { metadata.annotations[$0] != nil }) else { return metadata }
        var metadata = metadata
        for name in names { metadata.annotations[name] = nil }
        return metadata
    }

    static func make(of object: AutoscalingV2.HorizontalPodAutoscaler) -> [String: String] {
        var annotations: [String: String] = [:]
        let metrics = object.spec.metrics.filter { $0.processorTarget == nil }
        if !metrics.isEmpty { annotations[Self.metrics] = Self.list(metrics.compactMap(AutoscalerMetrics.toV1)) }
        let current = object.status.currentMetrics
        if !current.isEmpty {
            annotations[Self.currentMetrics] = Self.list(current.compactMap(AutoscalerMetrics.toV1))
        }
        if let behavior = object.spec.behavior {
            let value: JSONValue = [
                "ScaleUp": Self.value(behavior.scaleUp), "ScaleDown": Self.value(behavior.scaleDown),
            ]
            annotations[Self.behavior] = value.text
        }
        if !object.status.conditions.isEmpty { annotations[Self.conditions] = Self.list(object.status.conditions) }
        return annotations
    }

    /// Moves the values of the annotations into the `v2` fields, skipping those that cannot be parsed.
    static func restore(
        _ object: AutoscalingV2.HorizontalPodAutoscaler
    ) -> AutoscalingV2.HorizontalPodAutoscaler {
        let annotations = object.metadata.annotations
        var object = object
        object.metadata = Self.drop(from: object.metadata)
        if let metrics = Self.items(AutoscalingV1.MetricSpec.self, annotations[Self.metrics]) {
            object.spec.metrics = metrics.compactMap(AutoscalerMetrics.toV2) + object.spec.metrics
        }
        if let metrics = Self.items(AutoscalingV1.MetricStatus.self, annotations[Self.currentMetrics]) {
            object.status.currentMetrics = metrics.compactMap(AutoscalerMetrics.toV2)
        }
        if let conditions = Self.items(
            AutoscalingV2.HorizontalPodAutoscalerCondition.self,
            annotations[Self.conditions]
        ) {
            object.status.conditions = conditions
        }
        if let text = annotations[Self.behavior], let value = try? JSONParser.parse(Array(text.utf8)),
            let behavior = try? Behavior(json: Self.uncapitalized(value).encoded), behavior != Behavior()
        {
            object.spec.behavior = behavior
        }
        return object
    }

    private static func list(_ items: [some TypedMessage]) -> String {
        "[" + items.map { String(decoding: $0.json(), as: UTF8.self) }.joined(separator: ",") + "]"
    }

    private static func items<T: TypedMessage>(_ type: T.Type, _ text: String?) -> [T]? {
        guard let text, let items = (try? JSONParser.parse(Array(text.utf8)))?.array else { return nil }
        return try? items.map { try T(json: $0.encoded) }
    }

    /// Encodes scaling rules as Kubernetes does: with the Go field names, and with unset fields as null.
    private static func value(_ rules: AutoscalingV2.HPAScalingRules?) -> JSONValue {
        guard let rules else { return .null }
        let policies = rules.policies.map { policy -> JSONValue in
            [
                "Type": .string(policy.type.rawValue), "Value": .integer(Int64(policy.value)),
                "PeriodSeconds": .integer(Int64(policy.periodSeconds)),
            ]
        }
        return [
            "StabilizationWindowSeconds": rules.stabilizationWindowSeconds.map { .integer(Int64($0)) } ?? .null,
            "SelectPolicy": rules.selectPolicy.map { .string($0.rawValue) } ?? .null,
            "Policies": policies.isEmpty ? .null : .array(policies),
            "Tolerance": rules.tolerance.map { .string($0.string) } ?? .null,
        ]
    }

    private static func uncapitalized(_ value: JSONValue) -> JSONValue {
        switch value {
        case .array(let items): .array(items.map(Self.uncapitalized))
        case .object(let object):
            .object(
                JSONObject(
                    object.map {
                        ($0.key.prefix(1).lowercased() + $0.key.dropFirst(), Self.uncapitalized($0.value))
                    }
                )
            )
        default: value
        }
    }
}
