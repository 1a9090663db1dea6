internal import Documents
internal import KubernetesAPI
internal import Wire

/// Checks that the kinds of `resource.k8s.io` share.
enum DeviceCheck {
    /// The limit of most lists and maps.
    static let entriesMax = 32
    /// The maximum size of an expression, and of a driver's parameters or data.
    static let bytesMax = 10 * 1024
    /// The maximum number of conditions in a status.
    static let conditionsMax = 8

    private static let identifierForm =
        "a valid C identifier must start with alphabetic character or '_', followed by a string of alphanumeric "
        + "characters or '_' (e.g. 'my_name',  or 'MY_NAME',  or 'MyName', regex used for validation is "
        + "'[A-Za-z_][A-Za-z0-9_]*')"

    /// Applies a rule to the entries of a list; one that is too long is not looked into, since that may be costly.
    /// - Parameter key: what no two entries may have in common.
    static func each<Entry>(
        _ entries: [Entry],
        max: Int = Self.entriesMax,
        key: KeyPath<Entry, String>? = nil,
        at path: FieldPath,
        _ rule: (Entry, FieldPath) -> [FieldError]
    ) -> [FieldError] {
        guard entries.count <= max else { return Check.count(entries, max: max, path) }
        let errors = entries.enumerated().flatMap { rule($1, path.index($0)) }
        guard let key else { return errors }
        return errors + Check.unique(entries.enumerated().map { ($1[keyPath: key], path.index($0)) })
    }

    /// As `each`, for a list whose length and keys declarative validation checks. A duplicate is shown whole.
    static func eachDeclared<Entry>(
        _ entries: [Entry],
        max: Int = Self.entriesMax,
        key: KeyPath<Entry, String>? = nil,
        at path: FieldPath,
        _ rule: (Entry, FieldPath) -> [FieldError]
    ) -> [FieldError] {
        guard entries.count <= max else { return Check.count(entries, max: max, path).declarative }
        var seen: TextSet = []
        let duplicates = entries.enumerated().compactMap { index, entry -> FieldError? in
            guard let name = key.map({ entry[keyPath: $0] }), !seen.insert(name).inserted else { return nil }
            let whole = (entry as? any TypedMessage)?.underlying.jsonValue
            return .duplicate(path.index(index), whole.map(BadValue.json) ?? .string(name))
        }
        return duplicates.declarative + Self.each(entries, max: max, at: path, rule)
    }

    static func segments(of name: String) -> [String] {
        name.utf8.split(separator: UInt8(ascii: "/"), omittingEmptySubsequences: false)
            .map { String(decoding: $0, as: UTF8.self) }
    }

    static func label(_ name: String, _ path: FieldPath) -> [FieldError] {
        Check.name(name, at: path, rule: NameRules.dnsLabel)
    }

    static func driver(_ name: String, _ path: FieldPath) -> [FieldError] {
        name.isEmpty ? [.required(path)] : StorageDriverRules.nameErrors(name, path)
    }

    static func pool(_ name: String, _ path: FieldPath) -> [FieldError] {
        guard !name.isEmpty else { return [.required(path)] }
        return Check.bytes(name, max: 253, path)
            + Self.segments(of: name).prefix(253).flatMap { Check.name($0, at: path, rule: NameRules.dnsSubdomain) }
    }

    /// The names that identify a device, as far as they are given.
    static func identity(driver: String?, pool: String?, device: String?, at path: FieldPath) -> [FieldError] {
        var errors: [FieldError] = []
        if let driver { errors += Self.driver(driver, path.child("driver")) }
        if let pool { errors += Self.pool(pool, path.child("pool")) }
        if let device { errors += Self.label(device, path.child("device")) }
        return errors
    }

    /// The name of an attribute or a capacity: a C identifier, with or without a domain before it.
    /// - Parameter words: the terms for the two parts in the errors.
    static func qualifiedName(
        _ name: String,
        _ path: FieldPath,
        words: (domain: String, identifier: String) = ("the domain", "the name")
    ) -> [FieldError] {
        let parts = Self.segments(of: name)
        // Kubernetes accepts any name with several slashes.
        guard parts.count <= 2, let identifier = parts.last else { return [] }
        var errors: [FieldError] = []
        if parts.count == 2 {
            let empty = FieldError.invalid(path, "", "\(words.domain) must not be empty")
            errors = parts[0].isEmpty ? [empty] : Self.driver(parts[0], path)
            if identifier.isEmpty { return errors + [.invalid(path, "", "\(words.identifier) must not be empty")] }
        }
        errors += Check.bytes(identifier, max: 32, path)
        let bytes = identifier.utf8
        let isValid = bytes.allSatisfy(Check.isWordByte) && bytes.first.map(NameRules.isDigit) == false
        return isValid ? errors : errors + [.invalid(path, identifier, Self.identifierForm)]
    }

    /// A driver's own parameters or data.
    static func object(_ raw: [UInt8], _ path: FieldPath) -> [FieldError] {
        guard !raw.isEmpty else { return [.required(path)] }
        guard raw.count <= Self.bytesMax else { return [.tooLong(path, max: Self.bytesMax)] }
        switch try? JSONParser.parse(raw) {
        case .object?: return []
        case .null?: return [.required(path)]
        default: return [.invalid(path, "<value omitted>", "must be a valid JSON object")]
        }
    }

    static func configuration(_ configuration: ResourceV1.DeviceConfiguration, _ path: FieldPath) -> [FieldError] {
        let place = path.child("opaque")
        guard let opaque = configuration.opaque else { return [.required(place)] }
        return Self.driver(opaque.driver, place.child("driver")).declarative
            + Self.object(opaque.parameters.raw, place.child("parameters"))
    }

    /// The types of the conditions that the scheduler awaits before it binds a pod, and of those that end the wait.
    static func binding(awaited: [String], failures: [String], at path: FieldPath) -> [FieldError] {
        var errors: [FieldError] = []
        let first = "bindingConditions"
        let second = "bindingFailureConditions"
        for (field, types, other) in [(first, awaited, second), (second, failures, first)] {
            errors += Self.each(types, max: 4, key: \.self, at: path.child(field)) { type, place in
                let errors = Check.name(type, at: place, rule: NameRules.qualifiedName)
                guard field == second, awaited.contains(type) else { return errors }
                return errors + [.invalid(place, type, "\(second) must not overlap with \(first)")]
            }
            if types.isEmpty, awaited.isEmpty != failures.isEmpty {
                errors.append(.invalid(path.child(field), .null, "\(field) are required to use \(other)"))
            }
        }
        return errors
    }
}
