internal import CEL
internal import Core
internal import Documents

/// Size bounds of custom resource values, from their schemas; without a declared bound, a value may fill a request
/// (Kubernetes' `pkg/cel/common/schemas.go`, `pkg/cel/limits.go`).
struct SchemaBounds {
    /// The maximum size of a request, in bytes.
    private static let requestMax: UInt64 = 3 << 20
    /// The size of a string's quotes or a list's brackets.
    private static let delimiters: UInt64 = 2

    let bounds: CELBounds
    /// The fewest bytes that a value takes as JSON.
    let bytesMin: UInt64

    /// The maximum number of such values in a request.
    var countMax: UInt64 { Self.requestMax / (self.bytesMin + 1) }

    /// Computes the bounds for a schema; nil if the value is not visible to expressions.
    init?(_ schema: StructuralSchema, isResource: Bool = false) {
        let rules = schema.rules
        if schema.isIntOrString {
            self.init(size: Self.textMax(rules), bytesMin: 1)
            return
        }
        switch schema.type {
        case "boolean": self.init(size: 0, bytesMin: 4)
        case "integer", "number": self.init(size: 0, bytesMin: 1)
        case "string": self.init(text: rules)
        case "array":
            guard let items = schema.items.flatMap({ SchemaBounds($0, isResource: $0.isEmbedded) }) else { return nil }
            let most = Self.limit(rules.maxItems) ?? Self.contentMax / (items.bytesMin + 1)
            self.init(CELBounds(sizeMax: most, element: items.bounds), bytesMin: 2)
        case "object":
            if case .schema(let inner) = schema.additional {
                guard let values = SchemaBounds(inner, isResource: inner.isEmbedded) else { return nil }
                // Each entry also needs at least a quoted key, a colon and a comma.
                let most = Self.limit(rules.maxProperties) ?? Self.contentMax / (values.bytesMin + 6)
                let keys = CELBounds(sizeMax: 0)
                self.init(CELBounds(sizeMax: most, element: values.bounds, key: keys), bytesMin: 2)
            } else {
                self.init(object: schema, isResource: isResource)
            }
        default: return nil
        }
    }

    private static let contentMax = Self.requestMax - Self.delimiters

    private init(_ bounds: CELBounds, bytesMin: UInt64) {
        self.bounds = bounds
        self.bytesMin = bytesMin
    }

    private init(size: UInt64, bytesMin: UInt64) {
        self.init(CELBounds(sizeMax: size), bytesMin: bytesMin)
    }

    private init(text rules: SchemaRuleSet) {
        switch rules.format {
        case "byte": self.init(size: Self.limit(rules.maxLength) ?? Self.contentMax, bytesMin: 2)
        case "duration": self.init(size: 32, bytesMin: 3)
        case "date": self.init(size: 12, bytesMin: 12)
        case "date-time": self.init(size: 32, bytesMin: 21)
        default:
            let longest = rules.options.compactMap { $0.string.map { UInt64($0.utf8.count) } }.max() ?? 0
            let isEnumerated = rules.maxLength == nil && !rules.options.isEmpty
            self.init(size: isEnumerated ? longest : Self.textMax(rules), bytesMin: 2)
        }
    }

    private init(object schema: StructuralSchema, isResource: Bool) {
        var fields: [String: CELBounds] = [:]
        // Count the braces and, for each required property, its quoted name, a colon and a comma.
        var bytes: UInt64 = 2
        var properties = isResource ? RuleTypes.resourceProperties(schema) : [:]
        for (name, property) in schema.properties where properties[name] == nil { properties[name] = property }
        for (name, property) in properties {
            guard let value = SchemaBounds(property, isResource: property.isEmbedded) else { continue }
            for name in CELFieldName.spellings(name) { fields[name] = value.bounds }
            guard schema.rules.required.contains(name), property.standard == nil else { continue }
            bytes += UInt64(name.utf8.count) + value.bytesMin + 4
        }
        self.init(CELBounds(sizeMax: 0, fields: fields), bytesMin: bytes)
    }

    /// A schema counts characters, of which each may take four bytes.
    private static func textMax(_ rules: SchemaRuleSet) -> UInt64 {
        Self.limit(rules.maxLength).map { $0.times(4) } ?? Self.contentMax
    }

    private static func limit(_ number: Int64?) -> UInt64? { number.map { UInt64(max(0, $0)) } }
}
