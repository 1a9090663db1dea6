internal import KubernetesAPI
internal import Wire

/// Validation of device taints, their tolerations, and the kind DeviceTaintRule (KEP-5055).
enum DeviceTaintRules {
    private static let effects = ["NoExecute", "NoSchedule", "None"]

    static func register(_ table: inout ValidationRules.Registration) {
        table.always(ResourceV1.DeviceTaintRule.self) { rule in
            let selector = rule.spec.deviceSelector
            let path = FieldPath("spec.deviceSelector")
            return DeviceCheck.identity(
                driver: selector?.driver,
                pool: selector?.pool,
                device: selector?.device,
                at: path
            )
                + Self.taintErrors(rule.spec.taint, "spec.taint")
        }
        table.onStatus(ResourceV1.DeviceTaintRule.self) { rule, _ in
            Check.conditions(rule.status.conditions, "status.conditions")
                + Check.count(rule.status.conditions, max: DeviceCheck.conditionsMax, "status.conditions")
        }
    }

    static func taintErrors(_ taint: ResourceV1.DeviceTaint, _ path: FieldPath) -> [FieldError] {
        Check.name(taint.key, at: path.child("key"), rule: NameRules.qualifiedName)
            + Check.name(taint.value, at: path.child("value"), rule: NameRules.labelValue)
            + Self.effectErrors(taint.effect.rawValue, in: path)
    }

    static func tolerationErrors(_ toleration: ResourceV1.DeviceToleration, _ path: FieldPath) -> [FieldError] {
        var errors = Check.name(unlessEmpty: toleration.key, path.child("key"), NameRules.qualifiedName).declarative
        switch toleration.operator {
        case .exists where !toleration.value.isEmpty:
            errors.append(.invalid(path.child("value"), toleration.value, "must be empty for operator `Exists`"))
        case .equal: errors += Check.name(toleration.value, at: path.child("value"), rule: NameRules.labelValue)
        default:
            let place = path.child("operator")
            errors += Check.oneOf(toleration.operator, supported: [.equal, .exists], at: place).declarative
        }
        guard !toleration.effect.isEmpty else { return errors }
        return errors + Self.effectErrors(toleration.effect.rawValue, in: path)
    }

    private static func effectErrors(_ effect: String, in path: FieldPath) -> [FieldError] {
        Check.oneOf(effect, supported: Self.effects, at: path.child("effect")).declarative
    }
}
