package import KubernetesAPI
package import Wire

/// Drops the fields of disabled feature gates from a write, unless the object already used the feature.
package enum DisabledFeatures {
    /// The feature-gated fields of one message type.
    private struct Plan {
        struct Field {
            var number: Int
            var feature: String
        }

        var fields: [Field] = []
        /// The message fields that contain feature-gated fields.
        var children: [Int] = []
    }

    private static let plans: [MessageSchema: Plan] = {
        var plans: [MessageSchema: Plan] = [:]
        let fewest = FeatureGates(without: Set(Feature.allCases))
        for schema in MessageSchema.all {
            let fields = schema.fields.compactMap { field -> Plan.Field? in
                guard let feature = field.featureGate, !fewest.has(named: feature) else { return nil }
                return Plan.Field(number: field.number, feature: feature)
            }
            if !fields.isEmpty { plans[schema] = Plan(fields: fields) }
        }
        let schemas = MessageSchema.holders(of: Set(plans.keys))
        for schema in schemas {
            let children = schema.fields.filter { field in field.message.map(schemas.contains) ?? false }
            plans[schema, default: Plan()].children = children.map(\.number)
        }
        return plans
    }()

    /// Removes the fields of disabled features.
    /// - Parameters:
    ///   - old: the object before the change; nil on create.
    ///   - gates: the feature gates that are enabled.
    package static func drop(
        from object: inout Message,
        unlessIn old: Message?,
        _ gates: FeatureGates = FeatureGates()
    ) {
        var features: Set<String> = []
        Self.collect(from: object, except: old, &features)
        features = features.filter { !gates.has(named: $0) }
        guard !features.isEmpty else { return }
        var known: Set<String> = []
        if let old { Self.collect(from: old, &known) }
        features.subtract(known)
        if !features.isEmpty { Self.drop(features, from: &object) }
    }

    /// Finds the features that an object makes use of.
    /// - Parameter old: the parts that equal this object's are skipped, since their features stay in any case.
    private static func collect(from message: Message, except old: Message? = nil, _ features: inout Set<String>) {
        guard let plan = Self.plans[message.schema] else { return }
        for field in plan.fields where message.has(field.number) { features.insert(field.feature) }
        for number in plan.children {
            guard let value: Value = message[number] else { continue }
            if let held: Value = old?[number], held == value { continue }
            switch value {
            case .message(let inner): Self.collect(from: inner, &features)
            case .list(let values):
                for case .message(let inner) in values { Self.collect(from: inner, &features) }
            case .map(let entries):
                for case .message(let inner) in entries.values { Self.collect(from: inner, &features) }
            default: break
            }
        }
    }

    private static func drop(_ features: Set<String>, from message: inout Message) {
        guard let plan = Self.plans[message.schema] else { return }
        for field in plan.fields where features.contains(field.feature) && message[field.number] != nil {
            message[field.number] = nil
        }
        func cleared(_ value: Value) -> Value {
            switch value {
            case .message(var inner):
                Self.drop(features, from: &inner)
                return .message(inner)
            case .list(let values): return .list(values.map(cleared))
            case .map(let entries): return .map(entries.mapValues(cleared))
            default: return value
            }
        }
        for number in plan.children { message.update(number) { $0 = $0.map(cleared) } }
    }
}
