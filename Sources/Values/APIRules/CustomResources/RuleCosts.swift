internal import CEL
internal import Core
internal import Documents
internal import KubernetesAPI

/// Estimates what the expressions of a schema may cost for one object, and refuses what may cost too much.
struct RuleCosts {
    /// The CEL cost limit for one expression (`StaticEstimatedCostLimit`).
    private static let expressionLimit: UInt64 = 10_000_000
    /// The CEL cost limit for all expressions of a schema (`StaticEstimatedCRDCostLimit`).
    private static let schemaLimit: UInt64 = 100_000_000
    private static let remedy =
        "(try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings "
        + "are declared)"

    private let isKnown: Bool
    private var errors: [FieldError] = []
    private var total: UInt64 = 0
    /// The expressions that cost at least a hundredth of the limit, the most expensive first.
    private var expensive: [(path: FieldPath, cost: UInt64)] = []

    /// - Parameter isKnown: true if the schema was accepted before, when the estimates may have differed.
    static func errors(_ schema: JSONValue, _ path: FieldPath, isKnown: Bool) -> [FieldError] {
        var costs = Self(isKnown: isKnown)
        costs.walk(schema, path, count: 1, isRoot: true)
        guard costs.total > Self.schemaLimit else { return costs.errors }
        let part = "contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
        let all = "x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema"
        return costs.errors + costs.expensive.prefix(4).map { .forbidden($0.path, part) }
            + [.forbidden(path, Self.excess(all, costs.total, limit: Self.schemaLimit))]
    }

    private init(isKnown: Bool) {
        self.isKnown = isKnown
    }

    /// - Parameter count: how many such values an object may have; nil where nothing but its size limits them.
    private mutating func walk(_ schema: JSONValue, _ path: FieldPath, count: UInt64?, isRoot: Bool = false) {
        let inner = count.flatMap { count in Self.elements(schema).map { count.times($0) } }
        if let values = schema["additionalProperties"], values.object != nil {
            self.walk(values, path.child("additionalProperties"), count: inner)
        }
        for member in schema["properties"]?.object ?? [:] {
            self.walk(member.value, path.child("properties").key(member.key), count: inner)
        }
        if let items = schema["items"], items.object != nil { self.walk(items, path.child("items"), count: inner) }
        guard let rules = schema["x-kubernetes-validations"]?.array, !rules.isEmpty else { return }
        let bare = StructuralSchema(schema.withoutRules)
        let scope = SchemaRule.Scope(schema: bare, isResource: isRoot || bare.isEmbedded)
        guard let bounds = SchemaBounds(bare, isResource: scope.isResource) else { return }
        for (index, rule) in rules.enumerated() {
            let place = path.child("x-kubernetes-validations").index(index)
            if let cost = Self.estimate(rule["rule"], rule: rule, scope: scope, bounds: bounds) {
                self.observe(cost.times(count ?? bounds.countMax), name: "rule", at: place)
            }
            if let cost = Self.estimate(rule["messageExpression"], rule: rule, scope: scope, bounds: bounds) {
                self.observe(cost, name: "messageExpression", at: place)
            }
        }
    }

    private static func elements(_ schema: JSONValue) -> UInt64? {
        func limit(_ name: String) -> UInt64? { schema[name]?.integer.map { UInt64(max(0, $0)) } }
        switch schema["type"]?.string {
        case "object": return schema["additionalProperties"] == nil ? 1 : limit("maxProperties")
        case "array": return limit("maxItems")
        default: return 1
        }
    }

    private static func estimate(
        _ text: JSONValue?,
        rule: JSONValue,
        scope: SchemaRule.Scope,
        bounds: SchemaBounds
    ) -> UInt64? {
        guard let text = text?.string, let program = try? SchemaRule.compile(text, json: rule, scope: scope) else {
            return nil
        }
        return program.estimatedCost(in: SchemaRule.environment(rule, scope), bounds: bounds.bounds)
    }

    private mutating func observe(_ cost: UInt64, name: String, at place: FieldPath) {
        let path = place.child(name)
        self.total = self.total.plus(cost)
        if !self.isKnown, cost > Self.expressionLimit {
            let text = Self.excess("estimated \(name) cost", cost, limit: Self.expressionLimit)
            self.errors.append(.forbidden(path, text))
        }
        guard cost >= Self.schemaLimit / 100 else { return }
        let place = self.expensive.firstIndex { $0.cost < cost } ?? self.expensive.endIndex
        self.expensive.insert((path, cost), at: place)
    }

    private static func excess(_ name: String, _ cost: UInt64, limit: UInt64) -> String {
        let factor = Double(cost) / Double(limit)
        let shown: String
        if factor > 100 {
            shown = "more than 100x"
        } else {
            // Show more digits near the limit, where a rounded factor would suggest that it is not exceeded.
            shown = CELDecimalText.text(factor, factor < 1.5 ? 6 : 1, isScientific: false) + "x"
        }
        return "\(name) exceeds budget by factor of \(shown) \(Self.remedy)"
    }
}
