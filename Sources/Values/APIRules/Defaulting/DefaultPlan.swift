internal import Wire

/// The defaulting plan for one message type: its own rules, then those of nested messages.
struct DefaultPlan: Sendable {
    /// A message field whose values have rules.
    struct Child: Sendable {
        var number: Int
        var schema: MessageSchema
        /// True if an absent message counts as an empty one, which gets defaults too.
        var isMadeWhenAbsent: Bool
    }

    var values: [(number: Int, value: Value)] = []
    var function: (@Sendable (inout Message) -> Void)?
    var children: [Child] = []

    /// The plans of the message types that have rules, or hold messages that do.
    static let all: [MessageSchema: DefaultPlan] = {
        var plans = Self.ownRules()
        // A type that contains one with rules needs a plan too. Repeat until no type is added.
        var isChanged = true
        while isChanged {
            isChanged = false
            for schema in MessageSchema.all where plans[schema] == nil {
                let hasWork = schema.fields.contains { $0.message.map { plans[$0] != nil } ?? false }
                if hasWork {
                    plans[schema] = DefaultPlan()
                    isChanged = true
                }
            }
        }
        let schemas = Set(plans.keys)
        for schema in schemas {
            plans[schema]?.children = schema.fields.compactMap { field in
                guard let inner = field.message, schemas.contains(inner) else { return nil }
                let isValue = field.label == .singular && !field.isPointer && field.oneof == 0
                return Child(number: field.number, schema: inner, isMadeWhenAbsent: isValue)
            }
        }
        return plans
    }()

    private static func ownRules() -> [MessageSchema: DefaultPlan] {
        var plans: [MessageSchema: DefaultPlan] = [:]
        for row in DefaultTable().rows {
            plans[row.schema] = DefaultPlan(values: row.setFields.map { (Int($0.number), $0.value) })
        }
        for (schema, function) in ConditionalDefaults.functions {
            plans[schema, default: DefaultPlan()].function = function
        }
        return plans
    }
}
