internal import KubernetesAPI
internal import Wire

/// Validation of HorizontalPodAutoscalers, done in their storage version `v2`.
enum AutoscalerRules {
    private static let periodSecondsMax: Int32 = 1800
    private static let windowSecondsMax: Int32 = 3600

    static func register(_ table: inout ValidationRules.Registration) {
        table.always(AutoscalingV2.HorizontalPodAutoscaler.self) { autoscaler in
            let path: FieldPath = "spec"
            let spec = autoscaler.spec
            let needsGroup = spec.scaleTargetRef.kind != "ReplicationController"
            return Self.replicaErrors(spec, path)
                + Self.errors(spec.scaleTargetRef, path.child("scaleTargetRef"), needsGroup: needsGroup)
                + MetricRules.errors(spec, path.child("metrics"))
                + Self.errors(spec.behavior?.scaleUp, path.child("behavior.scaleUp"))
                + Self.errors(spec.behavior?.scaleDown, path.child("behavior.scaleDown"))
        }
    }

    /// The errors of `minReplicas`, which may be 0 with `HPAScaleToZero`, or where it was 0 before.
    static func minimumErrors(_ object: Message, from old: Message?, features: FeatureGates) -> [FieldError] {
        typealias Autoscaler = AutoscalingV2.HorizontalPodAutoscaler
        guard object.schema == Autoscaler.schema, let minimum = Autoscaler(underlying: object).spec.minReplicas else {
            return []
        }
        let wasZero = old.map { Autoscaler(underlying: $0).spec.minReplicas == 0 } ?? false
        let bound: Int32 = wasZero || features.has(.hpaScaleToZero) ? 0 : 1
        guard minimum < bound else { return [] }
        let detail = "must be greater than or equal to \(bound)"
        return [FieldError.invalid("spec.minReplicas", .integer(minimum), detail)].declarative
    }

    private static func replicaErrors(
        _ spec: AutoscalingV2.HorizontalPodAutoscalerSpec,
        _ path: FieldPath
    ) -> [FieldError] {
        var errors: [FieldError] = []
        let min = spec.minReplicas
        let max = spec.maxReplicas
        let place = path.child("maxReplicas")
        if max == 0 { errors += Check.missing(place) }
        if max < 0 {
            errors += [FieldError.invalid(place, .integer(max), "must be greater than or equal to 1")].declarative
        }
        if let min, max < min {
            errors.append(.invalid(place, .integer(max), "must be greater than or equal to `minReplicas`"))
        }
        return errors
    }

    /// - Parameter needsGroup: true if the object cannot be one of the core API group.
    static func errors(
        _ reference: AutoscalingV2.CrossVersionObjectReference,
        _ path: FieldPath,
        needsGroup: Bool = false
    ) -> [FieldError] {
        var errors = Check.name(required: reference.kind, path.child("kind"), NameRules.pathSegment)
        errors += Check.name(required: reference.name, path.child("name"), NameRules.pathSegment)
        let version = reference.apiVersion
        let place = path.child("apiVersion")
        let parts = version.utf8.split(separator: UInt8(ascii: "/"), omittingEmptySubsequences: false)
        if parts.count > 2 {
            errors.append(.invalid(place, version, "unexpected GroupVersion string: \(version)"))
        } else if needsGroup, parts.count < 2 || parts[0].isEmpty {
            errors.append(.invalid(place, version, "apiVersion must specify API group"))
        }
        return errors
    }

    private static func errors(_ rules: AutoscalingV2.HPAScalingRules?, _ path: FieldPath) -> [FieldError] {
        guard let rules else { return [] }
        var errors: [FieldError] = []
        if let seconds = rules.stabilizationWindowSeconds {
            let place = path.child("stabilizationWindowSeconds")
            if seconds < 0 {
                errors.append(.invalid(place, .integer(seconds), "must be greater than or equal to zero"))
            }
            errors += Self.limitErrors(seconds, max: Self.windowSecondsMax, place)
        }
        let selections: [AutoscalingV2.ScalingPolicySelect] = [.disabled, .max, .min]
        if let policy = rules.selectPolicy, !selections.contains(policy) {
            errors.append(.notSupported(path.child("selectPolicy"), policy, selections))
        }
        let place = path.child("policies")
        if rules.policies.isEmpty { errors.append(.required(place, "must specify at least one Policy")) }
        for (index, policy) in rules.policies.enumerated() {
            let place = place.index(index)
            if ![.percent, .pods].contains(policy.type) {
                errors.append(.notSupported(place.child("type"), policy.type, [.percent, .pods]))
            }
            errors += Check.positive(policy.value, place.child("value"))
            errors += Check.positive(policy.periodSeconds, place.child("periodSeconds"))
            errors += Self.limitErrors(policy.periodSeconds, max: Self.periodSecondsMax, place.child("periodSeconds"))
        }
        if let tolerance = rules.tolerance?.amount, tolerance.sign < 0 {
            errors.append(.invalid(path.child("tolerance"), tolerance.description, Check.nonNegative))
        }
        return errors
    }

    private static func limitErrors(_ value: Int32, max: Int32, _ path: FieldPath) -> [FieldError] {
        value > max ? [.invalid(path, .integer(value), "must be less than or equal to \(max)")] : []
    }
}
