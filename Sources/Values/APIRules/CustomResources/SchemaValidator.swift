internal import Documents
internal import KubernetesAPI

/// Validates a custom resource's values against its schema, in the wording of Kubernetes' validator.
///
/// On update, unchanged values are not validated (ratcheting), so that a stricter schema does not block unrelated
/// writes.
struct SchemaValidator {
    /// More problems than this are not collected.
    static let errorsMax = 200

    private(set) var errors: [FieldError] = []
    /// The number of schemas that were applied to a value.
    private var matches = 0

    /// Validates a whole object against its schema.
    /// - Parameter old: the object before the change; nil where it is new.
    static func errors(_ object: JSONValue, _ schema: StructuralSchema, from old: JSONValue? = nil) -> [FieldError] {
        var validator = Self()
        validator.validate(object, schema: schema, at: SchemaPlace(), old: old)
        return validator.errors
    }

    mutating func validate(
        _ value: JSONValue,
        schema: StructuralSchema,
        at place: SchemaPlace,
        old: JSONValue?,
        isNested: Bool = false
    ) {
        if let old, old == value { return }
        guard self.errors.count < Self.errorsMax else { return }
        self.matches += 1
        if !isNested, let mismatch = SchemaTypes.mismatch(value, schema) {
            return self.add(
                place,
                code: .typeInvalid,
                value: .string(mismatch.found),
                text: "must be of type \(mismatch.wanted)\(mismatch.shown)"
            )
        }
        if value.isNull { return }
        self.validateCombinations(value, rules: schema.rules, at: place)
        switch value {
        case .string(let text): self.validate(text, rules: schema.rules, at: place)
        case .integer, .double: self.validate(number: value, schema, place)
        case .array(let elements): self.validate(elements, schema: schema, at: place, old: old)
        case .object, .bool, .null: break
        }
        self.validateOptions(value, rules: schema.rules, at: place)
        if case .object(let object) = value { self.validate(object, schema: schema, at: place, old: old) }
    }

    mutating func add(_ place: SchemaPlace, code: FieldError.Code, value: BadValue, text: String) {
        self.errors.append(FieldError(code, place.path, value, "\(place.name) in body \(text)"))
    }

    mutating func add(_ error: FieldError) {
        self.errors.append(error)
    }

    // MARK: What holds other values

    private mutating func validate(
        _ elements: [JSONValue],
        schema: StructuralSchema,
        at place: SchemaPlace,
        old: JSONValue?
    ) {
        if let items = schema.items {
            let olds = ListElements.olds(of: elements, from: old, schema)
            for (index, element) in elements.enumerated() {
                self.validate(element, schema: items, at: place.index(index), old: olds[index])
            }
        }
        let rules = schema.rules
        if let least = rules.minItems, elements.count < least {
            self.add(
                place,
                code: .invalid,
                value: .integer(elements.count),
                text: "should have at least \(least) items"
            )
        }
        if let most = rules.maxItems, elements.count > most {
            self.add(.tooMany(place.path, count: elements.count, max: Int(clamping: most)))
        }
        if rules.isUnique, Set(elements).count < elements.count {
            self.add(place, code: .invalid, value: BadValue(.array(elements)), text: "shouldn't contain duplicates")
        }
    }

    private mutating func validate(
        _ object: JSONObject,
        schema: StructuralSchema,
        at place: SchemaPlace,
        old: JSONValue?
    ) {
        let rules = schema.rules
        if let least = rules.minProperties, object.count < least {
            self.add(
                place,
                code: .invalid,
                value: .integer(object.count),
                text: "should have at least \(least) properties"
            )
        }
        if let most = rules.maxProperties, object.count > most {
            self.add(.tooMany(place.path, count: object.count, max: Int(clamping: most)))
        }
        for member in object.membersByName {
            guard let known = schema.member(member.key) else { continue }
            self.validate(member.value, schema: known, at: place.child(member.key), old: old?[member.key])
        }
        for name in rules.required where object[name] == nil {
            self.add(.required(place.child(name).path))
        }
    }

    // MARK: Schemas beside each other

    private mutating func validateCombinations(_ value: JSONValue, rules: SchemaRuleSet, at place: SchemaPlace) {
        func result(_ schema: StructuralSchema) -> Self {
            var validator = Self()
            validator.validate(value, schema: schema, at: place, old: nil, isNested: schema.type.isEmpty)
            return validator
        }
        if !rules.anyOf.isEmpty {
            let results = rules.anyOf.map(result)
            if results.allSatisfy({ !$0.errors.isEmpty }) {
                self.combine(place, "must validate at least one schema (anyOf)")
                self.addNearest(of: results)
            }
        }
        if !rules.oneOf.isEmpty {
            let results = rules.oneOf.map(result)
            let count = results.count(where: \.errors.isEmpty)
            if count != 1 {
                let found = count == 0 ? "Found none valid" : "Found \(count) valid alternatives"
                self.combine(place, "must validate one and only one schema (oneOf). \(found)")
                if count == 0 { self.addNearest(of: results) }
            }
        }
        if !rules.allOf.isEmpty {
            let results = rules.allOf.map { result($0).errors }
            if results.contains(where: { !$0.isEmpty }) {
                self.errors += results.flatMap(\.self)
                let valid = results.count(where: \.isEmpty)
                let found = valid == 0 ? ". None validated" : ""
                self.combine(place, "must validate all the schemas (allOf)\(found)")
            }
        }
        if let not = rules.not, result(not).errors.isEmpty {
            self.combine(place, "must not validate the schema (not)")
        }
    }

    /// Adds the errors of the alternative that applied the most schemas to the value; the first one wins a tie.
    private mutating func addNearest(of failures: [Self]) {
        guard let nearest = failures.max(by: { $0.matches < $1.matches }) else { return }
        self.errors += nearest.errors
        self.matches += nearest.matches
    }

    private mutating func combine(_ place: SchemaPlace, _ text: String) {
        self.errors.append(.invalid(FieldPath(), "", "\(GoSyntax.quoted(place.name)) \(text)"))
    }
}
