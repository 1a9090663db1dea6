internal import KubernetesAPI
internal import Wire

/// Validation of PodDisruptionBudgets, PriorityClasses and Leases.
enum PolicyRules {
    /// The highest priority of a user-defined class. Higher values are reserved for the system.
    private static let priorityMax: Int32 = 1_000_000_000

    static func register(_ table: inout ValidationRules.Registration) {
        table.always(PolicyV1.PodDisruptionBudget.self) { budget in
            let path: FieldPath = "spec"
            let spec = budget.spec
            if spec.minAvailable != nil, spec.maxUnavailable != nil {
                let value = BadValue.structure(spec)
                return [.invalid(path, value, "minAvailable and maxUnavailable cannot be both set")]
            }
            return Check.countOrPercent(spec.minAvailable, path.child("minAvailable"))
                + Check.notMoreThanAll(spec.minAvailable, path.child("minAvailable"))
                + Check.countOrPercent(spec.maxUnavailable, path.child("maxUnavailable"))
                + Check.notMoreThanAll(spec.maxUnavailable, path.child("maxUnavailable"))
                + Check.selector(spec.selector, path.child("selector"))
        }
        table.always(SchedulingV1.PriorityClass.self) { priority in
            let name = priority.metadata.name
            if name == "system-node-critical" || name == "system-cluster-critical" { return [] }
            if name.hasPrefix("system-") {
                let detail = "priority class names with 'system-' prefix are reserved for system use only"
                return [.forbidden("metadata.name", detail)]
            }
            guard priority.value > Self.priorityMax else { return [] }
            let detail = "maximum allowed value of a user defined priority is \(Self.priorityMax)"
            return [.forbidden("value", detail)]
        }
        table.always(CoordinationV1.Lease.self) { lease in
            var errors: [FieldError] = []
            if let seconds = lease.spec.leaseDurationSeconds, seconds <= 0 {
                errors.append(.invalid("spec.leaseDurationSeconds", .integer(seconds), "must be greater than 0"))
            }
            if let transitions = lease.spec.leaseTransitions, transitions < 0 {
                let detail = "must be greater than or equal to 0"
                errors.append(.invalid("spec.leaseTransitions", .integer(transitions), detail))
            }
            return errors
        }
    }
}
