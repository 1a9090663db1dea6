internal import Documents
internal import KubernetesAPI

/// Converts the metric specs and statuses of autoscalers between the flat form of `autoscaling/v1` and the nested form
/// of `v2`.
enum AutoscalerMetrics {
    private static let sources = ["object", "pods", "resource", "containerResource", "external"]

    static func toV1(_ metric: AutoscalingV2.MetricSpec) -> AutoscalingV1.MetricSpec? {
        Self.flat(metric, measure: "target").flatMap { try? AutoscalingV1.MetricSpec(json: $0.encoded) }
    }

    static func toV1(_ metric: AutoscalingV2.MetricStatus) -> AutoscalingV1.MetricStatus? {
        Self.flat(metric, measure: "current").flatMap { try? AutoscalingV1.MetricStatus(json: $0.encoded) }
    }

    static func toV2(_ metric: AutoscalingV1.MetricSpec) -> AutoscalingV2.MetricSpec? {
        Self.nested(metric, measure: "target").flatMap { try? AutoscalingV2.MetricSpec(json: $0.encoded) }
    }

    static func toV2(_ metric: AutoscalingV1.MetricStatus) -> AutoscalingV2.MetricStatus? {
        Self.nested(metric, measure: "current").flatMap { try? AutoscalingV2.MetricStatus(json: $0.encoded) }
    }

    /// Maps each field of a `v1` metric source to its enclosing object and member in `v2`.
    private static func fields(
        _ source: String,
        _ measure: String
    ) -> [(flat: String, group: String?, member: String)] {
        switch source {
        case "object":
            [
                ("target", nil, "describedObject"), ("metricName", "metric", "name"),
                ("selector", "metric", "selector"), (measure + "Value", measure, "value"),
                ("averageValue", measure, "averageValue"),
            ]
        case "pods":
            [
                ("metricName", "metric", "name"), ("selector", "metric", "selector"),
                (measure + "AverageValue", measure, "averageValue"),
            ]
        case "external":
            [
                ("metricName", "metric", "name"), ("metricSelector", "metric", "selector"),
                (measure + "Value", measure, "value"), (measure + "AverageValue", measure, "averageValue"),
            ]
        default:
            [
                ("name", nil, "name"), ("container", nil, "container"),
                (measure + "AverageUtilization", measure, "averageUtilization"),
                (measure + "AverageValue", measure, "averageValue"),
            ]
        }
    }

    private static func flat(_ metric: some TypedMessage, measure: String) -> JSONValue? {
        Self.convert(metric) { source, old in
            var new = JSONObject()
            for field in Self.fields(source, measure) {
                let group = field.group.map { old[$0]?.object ?? JSONObject() } ?? old
                if let value = group[field.member] { new[field.flat] = value }
            }
            return new
        }
    }

    private static func nested(_ metric: some TypedMessage, measure: String) -> JSONValue? {
        Self.convert(metric) { source, old in
            var new = JSONObject()
            for field in Self.fields(source, measure) {
                guard let value = old[field.flat] else { continue }
                if let name = field.group {
                    var group = new[name]?.object ?? JSONObject()
                    group[field.member] = value
                    new[name] = .object(group)
                } else {
                    new[field.member] = value
                }
            }
            if measure == "target", let target = new[measure]?.object { new[measure] = Self.typed(target, source) }
            return new
        }
    }

    /// Adds the `type` to a target, which `v1` expresses only by the fields that are set.
    private static func typed(_ target: JSONObject, _ source: String) -> JSONValue {
        var target = target
        let isValue =
            switch source {
            case "object": target["averageValue"] == nil
            case "external": target["value"] != nil
            default: false
            }
        // `v1` requires the value, so a zero beside an average means that it is not set.
        if source == "object", !isValue, target["value"] == "0" { target["value"] = nil }
        target["type"] = target["averageUtilization"] != nil ? "Utilization" : isValue ? "Value" : "AverageValue"
        return .object(target)
    }

    private static func convert(
        _ metric: some TypedMessage,
        _ body: (_ source: String, _ old: JSONObject) -> JSONObject
    ) -> JSONValue? {
        guard let old = try? JSONParser.parse(metric.json()) else { return nil }
        var new = JSONObject([("type", old["type"] ?? "")])
        for source in Self.sources {
            guard let object = old[source]?.object else { continue }
            new[source] = .object(body(source, object))
        }
        return .object(new)
    }
}
