internal import KubernetesAPI
internal import Wire

/// Validation of Deployments, ReplicaSets and ReplicationControllers, and the checks shared with other workloads.
enum WorkloadRules {
    static func register(_ table: inout ValidationRules.Registration) {
        table.always(AppsV1.Deployment.self) { deployment in Self.errors(deployment.spec, "spec") }
        table.always(AppsV1.ReplicaSet.self) { set in
            let path: FieldPath = "spec"
            return Check.nonNegative(set.spec.replicas, path.child("replicas"))
                + Check.nonNegative(set.spec.minReadySeconds, path.child("minReadySeconds"))
                + Self.selectorErrors(set.spec.selector, of: "deployment", path.child("selector"))
                + Self.templateErrors(
                    in: set.spec.template,
                    selector: set.spec.selector,
                    kind: "ReplicaSet",
                    at: path.child("template")
                )
        }
        table.always(AppsV1.ControllerRevision.self) { revision in
            (revision.data.raw.isEmpty ? [.required("data", "data is mandatory")] : [])
                + Check.nonNegative(revision.revision, "revision")
        }
        table.always(CoreV1.ReplicationController.self) { controller in
            let path: FieldPath = "spec"
            let spec = controller.spec
            var errors = Check.nonNegative(spec.minReadySeconds, path.child("minReadySeconds"))
            errors += Check.labels(spec.selector, path.child("selector"))
            if spec.selector.isEmpty { errors.append(.required(path.child("selector"))) }
            errors += Check.nonNegative(spec.replicas, path.child("replicas"))
            guard let template = spec.template else { return errors + [.required(path.child("template"))] }
            let selector = MetaV1.LabelSelector { $0.matchLabels = spec.selector }
            return errors
                + Self.templateErrors(
                    in: template,
                    selector: selector,
                    kind: "ReplicationController",
                    at: path.child("template")
                )
        }
    }

    private static func errors(_ spec: AppsV1.DeploymentSpec, _ path: FieldPath) -> [FieldError] {
        var errors = Check.nonNegative(spec.replicas, path.child("replicas"))
        errors += Self.selectorErrors(spec.selector, of: "deployment", path.child("selector"))
        errors += Self.templateErrors(
            in: spec.template,
            selector: spec.selector,
            kind: "ReplicaSet",
            at: path.child("template")
        )
        errors += Self.errors(spec.strategy, path.child("strategy"))
        errors += Check.nonNegative(spec.minReadySeconds, path.child("minReadySeconds"))
        errors += Check.nonNegative(spec.revisionHistoryLimit, path.child("revisionHistoryLimit"))
        if let deadline = spec.progressDeadlineSeconds {
            let place = path.child("progressDeadlineSeconds")
            errors += Check.nonNegative(deadline, place)
            if deadline <= spec.minReadySeconds {
                errors.append(.invalid(place, .integer(deadline), "must be greater than minReadySeconds"))
            }
        }
        return errors
    }

    private static func errors(_ strategy: AppsV1.DeploymentStrategy, _ path: FieldPath) -> [FieldError] {
        let place = path.child("rollingUpdate")
        switch strategy.type {
        case .recreate:
            let detail = "may not be specified when strategy `type` is 'Recreate'"
            return strategy.rollingUpdate == nil ? [] : [.forbidden(place, detail)]
        case .rollingUpdate:
            guard let rolling = strategy.rollingUpdate else {
                return [.required(place, "this should be defaulted and never be nil")]
            }
            return Self.rollingErrors(maxUnavailable: rolling.maxUnavailable, maxSurge: rolling.maxSurge, at: place)
        default:
            return Check.oneOf(strategy.type, supported: [.recreate, .rollingUpdate], at: path.child("type"))
        }
    }

    private static func rollingErrors(
        maxUnavailable: IntStr.IntOrString?,
        maxSurge: IntStr.IntOrString?,
        at path: FieldPath
    ) -> [FieldError] {
        var errors = Check.countOrPercent(maxUnavailable, path.child("maxUnavailable"))
        errors += Check.countOrPercent(maxSurge, path.child("maxSurge"))
        if Self.isZero(maxUnavailable), Self.isZero(maxSurge) {
            let value = BadValue.message(maxUnavailable)
            errors.append(.invalid(path.child("maxUnavailable"), value, "may not be 0 when `maxSurge` is 0"))
        }
        return errors + Check.notMoreThanAll(maxUnavailable, path.child("maxUnavailable"))
    }

    static func isZero(_ value: IntStr.IntOrString?) -> Bool {
        guard let value else { return true }
        return value.percent.map { $0 == 0 } ?? (value.intValue == 0 && !value.isString)
    }

    /// - Parameter owner: as the message names it.
    static func selectorErrors(
        _ selector: MetaV1.LabelSelector?,
        of owner: String,
        _ path: FieldPath
    ) -> [FieldError] {
        guard let selector else { return [.required(path)] }
        var errors = Check.selector(selector, path)
        if selector.underlying.isEmpty {
            errors.append(.invalid(path, .message(selector), "empty selector is invalid for \(owner)"))
        }
        return errors
    }

    /// A selector must match the labels of its template; one that is missing matches nothing.
    static func mismatchErrors(of template: CoreV1.PodTemplateSpec, selector: MetaV1.LabelSelector?, _ path: FieldPath)
        -> [FieldError]
    {
        let labels = template.metadata.labels
        if let selector, (try? LabelSelector(selector))?.matches(labels) != false { return [] }
        let detail = "`selector` does not match template `labels`"
        return [.invalid(path.child("metadata.labels"), .map(labels), detail)]
    }

    /// Validates a workload's pod template: the selector must match it, and its pods must run until they are deleted.
    static func templateErrors(
        in template: CoreV1.PodTemplateSpec,
        selector: MetaV1.LabelSelector?,
        kind: String,
        at path: FieldPath
    ) -> [FieldError] {
        var errors = Self.mismatchErrors(of: template, selector: selector, path)
        errors += PodRules.errors(template, path)
        if template.spec.restartPolicy != .always {
            let place = path.child("spec").child("restartPolicy")
            errors.append(.notSupported(place, template.spec.restartPolicy, [.always]))
        }
        if template.spec.activeDeadlineSeconds != nil {
            let place = path.child("spec").child("activeDeadlineSeconds")
            errors.append(.forbidden(place, "activeDeadlineSeconds in \(kind) is not Supported"))
        }
        return errors
    }
}
