internal import KubernetesAPI

/// Validation of LimitRanges.
enum LimitRangeRules {
    private static let types: [CoreV1.LimitType] = [.pod, .container, .persistentVolumeClaim]

    static func register(_ table: inout ValidationRules.Registration) {
        table.always(CoreV1.LimitRange.self) { range in
            var seen: Set<CoreV1.LimitType> = []
            return range.spec.limits.enumerated().flatMap { index, limit -> [FieldError] in
                let path = FieldPath("spec.limits").index(index)
                var errors = Self.typeErrors(limit.type, path.child("type"))
                if !seen.insert(limit.type).inserted {
                    errors.append(.duplicate(path.child("type"), .string(limit.type.rawValue)))
                }
                return errors + Self.errors(limit, path)
            }
        }
    }

    private static func typeErrors(_ type: CoreV1.LimitType, _ path: FieldPath) -> [FieldError] {
        let errors = Check.name(type.rawValue, at: path, rule: NameRules.qualifiedName)
        guard errors.isEmpty, !type.rawValue.contains("/"), !Self.types.contains(type) else { return errors }
        return [.invalid(path, type, "must be a standard limit type or fully qualified")]
    }

    private static func errors(_ limit: CoreV1.LimitRangeItem, _ path: FieldPath) -> [FieldError] {
        let isOfPods = limit.type == .pod || limit.type == .container
        func names(_ amounts: [String: Resource.Quantity], _ field: String) -> [FieldError] {
            amounts.keys.sorted().flatMap { name in
                let place = path.child(field).key(name)
                return isOfPods ? QuotaNames.containerErrors(name, place) : QuotaNames.errors(name, place)
            }
        }
        var errors = names(limit.max, "max") + names(limit.min, "min")
        if limit.type == .pod {
            for (field, amounts) in [("default", limit.default), ("defaultRequest", limit.defaultRequest)] {
                guard !amounts.isEmpty else { continue }
                errors.append(.forbidden(path.child(field), "may not be specified when `type` is 'Pod'"))
            }
        } else {
            errors += names(limit.default, "default") + names(limit.defaultRequest, "defaultRequest")
        }
        if limit.type == .persistentVolumeClaim, limit.min["storage"] == nil, limit.max["storage"] == nil {
            let detail = "either minimum or maximum storage value is required, but neither was provided"
            errors.append(.required(path.child("limits"), detail))
        }
        errors += names(limit.maxLimitRequestRatio, "maxLimitRequestRatio")
        var all = TextSet(limit.max.keys).union(limit.min.keys).union(limit.maxLimitRequestRatio.keys)
        if limit.type != .pod { all = all.union(limit.default.keys).union(limit.defaultRequest.keys) }
        let amounts = Amounts(limit)
        return errors + all.sorted().flatMap { Self.amountErrors(in: amounts, name: $0, at: path) }
    }

    /// The maps of a limit, each read once.
    private struct Amounts {
        let type: CoreV1.LimitType
        let min: [String: Resource.Quantity]
        let max: [String: Resource.Quantity]
        let `default`: [String: Resource.Quantity]
        let defaultRequest: [String: Resource.Quantity]
        let maxLimitRequestRatio: [String: Resource.Quantity]

        init(_ limit: CoreV1.LimitRangeItem) {
            self.type = limit.type
            self.min = limit.min
            self.max = limit.max
            self.default = limit.default
            self.defaultRequest = limit.defaultRequest
            self.maxLimitRequestRatio = limit.maxLimitRequestRatio
        }
    }

    /// Checks that the minimum, maximum and defaults of one resource are consistent.
    private static func amountErrors(
        in limit: Amounts,
        name: String,
        at path: FieldPath
    ) -> [FieldError] {
        let isPod = limit.type == .pod
        let min = limit.min[name]?.amount
        let max = limit.max[name]?.amount
        let standard = isPod ? nil : limit.default[name]?.amount
        let request = isPod ? nil : limit.defaultRequest[name]?.amount
        var errors: [FieldError] = []
        func compare(
            _ low: Quantity?,
            named lowName: String,
            with high: Quantity?,
            named highName: String,
            field: String
        ) {
            guard let low, let high, low > high else { return }
            let shown = field == "min" || field == "default" && lowName == "min" ? low : request ?? high
            let detail = "\(lowName) value \(low) is greater than \(highName) value \(high)"
            errors.append(.invalid(path.child(field).key(name), shown.description, detail))
        }
        compare(min, named: "min", with: max, named: "max", field: "min")
        compare(min, named: "min", with: request, named: "default request", field: "defaultRequest")
        compare(request, named: "default request", with: max, named: "max", field: "defaultRequest")
        compare(request, named: "default request", with: standard, named: "default limit", field: "defaultRequest")
        compare(min, named: "min", with: standard, named: "default", field: "default")
        if let standard, let max, standard > max {
            let detail = "default value \(standard) is greater than max value \(max)"
            errors.append(.invalid(path.child("default").key(name), max.description, detail))
        }
        if let ratio = limit.maxLimitRequestRatio[name]?.amount {
            errors += Self.errors(inRatio: ratio, min: min, max: max, path.child("maxLimitRequestRatio").key(name))
        }
        let isShared = !name.contains("/") && !name.hasPrefix("hugepages-")
        if !isShared, let standard, let request, standard != request {
            let detail = "default value \(standard) must equal to defaultRequest value \(request) in \(name)"
            errors.append(.invalid(path.child("defaultRequest").key(name), request.description, detail))
        }
        return errors
    }

    private static func errors(inRatio ratio: Quantity, min: Quantity?, max: Quantity?, _ path: FieldPath)
        -> [FieldError]
    {
        var details = ratio < Quantity(1) ? ["is less than 1"] : []
        if let min, let max {
            // Kubernetes compares thousandths, unless an amount is too large for that.
            let isFine = [ratio, min, max].allSatisfy { $0.value < Int64.max / 1000 }
            func number(_ amount: Quantity) -> Double { Double(isFine ? amount.milliValue : amount.value) }
            let widest = number(max) / number(min)
            if number(ratio) / (isFine ? 1000 : 1) > widest {
                details.append("is greater than max/min = \(Self.sixDecimals(widest))")
            }
        }
        return details.map { .invalid(path, ratio.description, "ratio \(ratio) \($0)") }
    }

    /// Prints a quotient of two amounts as Go's `%f` does. Of those that are not finite, a ratio can exceed only one.
    private static func sixDecimals(_ quotient: Double) -> String {
        guard let millionths = Int128(exactly: (abs(quotient) * 1e6).rounded()) else { return "-Inf" }
        let decimals = String(1_000_000 + millionths % 1_000_000).dropFirst()
        return "\(quotient.sign == .minus ? "-" : "")\(millionths / 1_000_000).\(decimals)"
    }
}
