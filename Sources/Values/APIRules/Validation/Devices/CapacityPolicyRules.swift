internal import KubernetesAPI
internal import Wire

/// Validation of the amounts in which claims may take the capacity of a shared device (KEP-5075).
enum CapacityPolicyRules {
    private static let valuesMax = 10

    static func errors(_ capacity: ResourceV1.DeviceCapacity, isShared: Bool, _ path: FieldPath) -> [FieldError] {
        guard let policy = capacity.requestPolicy else { return [] }
        let place = path.child("requestPolicy")
        guard isShared else { return [.forbidden(place, "allowMultipleAllocations must be true")] }
        if policy.validValues.isEmpty, policy.validRange == nil { return [] }
        guard policy.validValues.isEmpty || policy.validRange == nil else {
            let both = #"cannot specify "validValues" and "validRange" at the same time"#
            return [.forbidden(place, "exactly one policy can be specified, \(both)")]
        }
        let field = policy.validRange == nil ? "validValues" : "validRange"
        guard let standard = policy.default?.amount else {
            return [.required(place.child("default"), "required when \(field) is defined")]
        }
        let total = capacity.value.amount
        if let range = policy.validRange {
            return Self.errors(range, standard: standard, total: total, place.child(field))
        }
        return Self.errors(policy.validValues.map(\.amount), standard: standard, total: total, place.child(field))
    }

    private static func errors(_ values: [Quantity], standard: Quantity, total: Quantity, _ path: FieldPath)
        -> [FieldError]
    {
        // Each error has a copy of the path, in which the capacity's name may be of any length.
        guard values.count <= Self.valuesMax else { return Check.count(values, max: Self.valuesMax, path) }
        var errors: [FieldError] = values.indices.dropFirst().filter { values[$0 - 1] > values[$0] }.map {
            .invalid(path.index($0), values[$0].description, "values must be sorted in ascending order")
        }
        errors += DeviceCheck.each(values, max: Self.valuesMax, key: \.value.description, at: path) { value, place in
            value > total ? [.invalid(place, value.description, "option is larger than capacity value: \(total)")] : []
        }
        guard !values.contains(standard) else { return errors }
        return errors + [
            .invalid(path, standard.description, "default value is not valid according to the requestPolicy")
        ]
    }

    private static func errors(
        _ range: ResourceV1.CapacityRequestPolicyRange,
        standard: Quantity,
        total: Quantity,
        _ path: FieldPath
    ) -> [FieldError] {
        guard let least = range.min?.amount else {
            return [.required(path.child("min"), "required when validRange is defined")]
        }
        var errors: [FieldError] = []
        func refuse(_ value: Quantity, at field: String, _ detail: String) {
            errors.append(.invalid(path.child(field), value.description, detail))
        }
        let excess = "is larger than capacity value: \(total)"
        if least > total { refuse(least, at: "min", "min \(excess)") }
        if standard < least { refuse(standard, at: "default", "default is less than min: \(least)") }
        if let most = range.max?.amount {
            if least > most { refuse(least, at: "max", "min is larger than max: \(most)") }
            if most > total { refuse(most, at: "max", "max \(excess)") }
            if standard > most { refuse(standard, at: "default", "default is more than max: \(most)") }
        }
        guard let step = range.step?.amount else { return errors }
        guard step.value > 0 else {
            return errors + [.invalid(path.child("step"), step.description, "must be greater than zero")]
        }
        if least + step > total { refuse(step, at: "step", "one step \(least + step) \(excess)") }
        for case let value? in [standard, range.max?.amount] where (value.value &- least.value) % step.value != 0 {
            refuse(value, at: "step", "value is not a multiple of a given step (\(step)) from (\(least))")
        }
        return errors
    }
}
