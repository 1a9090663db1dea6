internal import KubernetesAPI
internal import Wire

/// Validation of a HorizontalPodAutoscaler's metrics.
enum MetricRules {
    private static let types: [AutoscalingV2.MetricSourceType] = [
        .containerResource, .external, .object, .pods, .resource,
    ]

    static func errors(_ spec: AutoscalingV2.HorizontalPodAutoscalerSpec, _ path: FieldPath) -> [FieldError] {
        let errors = spec.metrics.enumerated().flatMap { Self.errors($1, path.index($0)) }
        // Pod metrics have no values at zero replicas, so they cannot trigger a scale-up.
        let wakes = spec.metrics.contains { $0.type == .object || $0.type == .external }
        guard spec.minReplicas == 0, !wakes else { return errors }
        let detail = "must specify at least one Object or External metric to support scaling to zero replicas"
        return errors + [.forbidden(path, detail)]
    }

    private static func errors(_ metric: AutoscalingV2.MetricSpec, _ path: FieldPath) -> [FieldError] {
        var errors: [FieldError] = []
        if metric.type.isEmpty { errors.append(.required(path.child("type"), "must specify a metric source type")) }
        if !Self.types.contains(metric.type) {
            errors.append(.notSupported(path.child("type"), metric.type, Self.types))
        }
        let sources: [(type: AutoscalingV2.MetricSourceType, field: String, errors: ((FieldPath) -> [FieldError])?)] = [
            (.object, "object", metric.object.map { source in { Self.errors(source, $0) } }),
            (.external, "external", metric.external.map { source in { Self.errors(source, $0) } }),
            (.pods, "pods", metric.pods.map { source in { Self.errors(source, $0) } }),
            (.resource, "resource", metric.resource.map { source in { Self.errors(source, $0) } }),
            (
                .containerResource, "containerResource",
                metric.containerResource.map { source in { Self.errors(source, $0) } }
            ),
        ]
        let given = sources.filter { $0.errors != nil }
        if let first = given.first { errors += first.errors?(path.child(first.field)) ?? [] }
        if let wanted = sources.first(where: { $0.type == metric.type }), wanted.errors == nil {
            let detail = "must populate information for the given metric source"
            errors.append(.required(path.child(wanted.field), detail))
        }
        guard given.count > 1 else { return errors }
        return errors
            + given.filter { $0.type != metric.type }.map { source in
                .forbidden(path.child(source.field), "must populate the given metric source only")
            }
    }

    private static func errors(_ source: AutoscalingV2.ObjectMetricSource, _ path: FieldPath) -> [FieldError] {
        AutoscalerRules.errors(source.describedObject, path.child("describedObject"))
            + Self.errors(source.metric, path.child("metric")) + Self.errors(source.target, path.child("target"))
            + Self.valueErrors(in: source.target, detail: "must set either a target value or averageValue", at: path)
    }

    private static func errors(_ source: AutoscalingV2.ExternalMetricSource, _ path: FieldPath) -> [FieldError] {
        var errors = Self.errors(source.metric, path.child("metric")) + Self.errors(source.target, path.child("target"))
        let missing = "must set either a target value for metric or a per-pod target"
        errors += Self.valueErrors(in: source.target, detail: missing, at: path)
        if source.target.value != nil, source.target.averageValue != nil {
            let detail = "may not set both a target value for metric and a per-pod target"
            errors.append(.forbidden(path.child("target").child("value"), detail))
        }
        return errors
    }

    private static func errors(_ source: AutoscalingV2.PodsMetricSource, _ path: FieldPath) -> [FieldError] {
        let errors = Self.errors(source.metric, path.child("metric")) + Self.errors(source.target, path.child("target"))
        guard source.target.averageValue == nil else { return errors }
        let detail = "must specify a positive target averageValue"
        return errors + [.required(path.child("target").child("averageValue"), detail)]
    }

    private static func errors(_ source: AutoscalingV2.ResourceMetricSource, _ path: FieldPath) -> [FieldError] {
        let name = path.child("name")
        return (source.name.isEmpty ? [.required(name, "must specify a resource name")] : [])
            + Self.utilizationErrors(source.target, path.child("target"))
    }

    private static func errors(
        _ source: AutoscalingV2.ContainerResourceMetricSource,
        _ path: FieldPath
    ) -> [FieldError] {
        let name = path.child("name")
        let container = path.child("container")
        var errors =
            source.name.isEmpty
            ? [.required(name, "must specify a resource name")] : QuotaNames.containerErrors(source.name.rawValue, name)
        errors +=
            source.container.isEmpty
            ? [.required(container, "must specify a container")]
            : Check.name(source.container, at: container, rule: NameRules.dnsLabel)
        return errors + Self.utilizationErrors(source.target, path.child("target"))
    }

    private static func errors(_ metric: AutoscalingV2.MetricIdentifier, _ path: FieldPath) -> [FieldError] {
        let place = path.child("name")
        if metric.name.isEmpty { return [.required(place, "must specify a metric name")] }
        return Check.name(metric.name, at: place, rule: NameRules.pathSegment)
    }

    private static func valueErrors(
        in target: AutoscalingV2.MetricTarget,
        detail: String,
        at path: FieldPath
    ) -> [FieldError] {
        guard target.value == nil, target.averageValue == nil else { return [] }
        return [.required(path.child("target").child("averageValue"), detail)]
    }

    private static func utilizationErrors(_ target: AutoscalingV2.MetricTarget, _ path: FieldPath) -> [FieldError] {
        let errors = Self.errors(target, path)
        switch (target.averageUtilization, target.averageValue) {
        case (nil, nil):
            let detail = "must set either a target raw value or a target utilization"
            return errors + [.required(path.child("averageUtilization"), detail)]
        case (_?, _?):
            let detail = "may not set both a target raw value and a target utilization"
            return errors + [.forbidden(path.child("averageValue"), detail)]
        default: return errors
        }
    }

    private static func errors(_ target: AutoscalingV2.MetricTarget, _ path: FieldPath) -> [FieldError] {
        var errors: [FieldError] = []
        let place = path.child("type")
        if target.type.isEmpty { errors.append(.required(place, "must specify a metric target type")) }
        if ![.utilization, .value, .averageValue].contains(target.type) {
            errors.append(.invalid(place, target.type, "must be either Utilization, Value, or AverageValue"))
        }
        for (name, amount) in [("value", target.value), ("averageValue", target.averageValue)] {
            guard let amount, amount.amount.sign <= 0 else { continue }
            errors.append(.invalid(path.child(name), .message(amount), "must be positive"))
        }
        if let percent = target.averageUtilization, percent < 1 {
            errors.append(.invalid(path.child("averageUtilization"), .integer(percent), "must be greater than 0"))
        }
        return errors
    }
}
