internal import Core
internal import KubernetesAPI
internal import Wire

/// Checks that many rules are made of.
enum Check {
    static let immutable = "field is immutable"
    static let nonNegative = "must be greater than or equal to 0"

    static func nonNegative(_ value: (some BinaryInteger)?, _ path: FieldPath) -> [FieldError] {
        guard let value, value < 0 else { return [] }
        return [.invalid(path, .integer(Int64(value)), Self.nonNegative)]
    }

    static func positive(_ value: Int32, _ path: FieldPath) -> [FieldError] {
        value > 0 ? [] : [.invalid(path, .integer(value), "must be greater than zero")]
    }

    static func required(_ value: String, _ path: FieldPath) -> [FieldError] {
        value.isEmpty ? [.required(path)] : []
    }

    /// The error of declarative validation for a required field that is missing.
    static func missing(_ path: FieldPath) -> [FieldError] { [FieldError.required(path)].declarative }

    /// The error of declarative validation for a forbidden change, which does not show the value.
    static func changed(_ path: FieldPath, _ detail: String = Self.immutable) -> [FieldError] {
        [FieldError.invalid(path, .null, detail)].declarative
    }

    /// - Parameter supported: the valid values, in the order that the message lists them.
    static func oneOf(_ value: String, supported: [String], at path: FieldPath) -> [FieldError] {
        if value.isEmpty { return [.required(path)] }
        return supported.contains(value) ? [] : [.notSupported(path, value, supported)]
    }

    /// Checks that an optional field, if set, has a supported value. An empty string is not treated as unset.
    static func oneOf(ifSet value: String?, _ supported: [String], _ path: FieldPath) -> [FieldError] {
        guard let value, !supported.contains(value) else { return [] }
        return [.notSupported(path, value, supported)]
    }

    /// Checks a required field that is an open enum.
    static func oneOf<Value: OpenEnum>(_ value: Value, supported: [Value], at path: FieldPath) -> [FieldError] {
        if value.isEmpty { return [.required(path)] }
        return supported.contains(value) ? [] : [.notSupported(path, value, supported)]
    }

    /// Checks an optional field that is an open enum.
    static func oneOf<Value: OpenEnum>(ifSet value: Value?, _ supported: [Value], _ path: FieldPath) -> [FieldError] {
        guard let value, !supported.contains(value) else { return [] }
        return [.notSupported(path, value, supported)]
    }

    /// Applies one of `NameRules` to an optional field.
    static func name(ifSet value: String?, _ path: FieldPath, _ rule: (String) -> [String]) -> [FieldError] {
        value.map { Self.name($0, at: path, rule: rule) } ?? []
    }

    /// Applies one of `NameRules` to a text that may be left empty.
    static func name(unlessEmpty value: String, _ path: FieldPath, _ rule: (String) -> [String]) -> [FieldError] {
        value.isEmpty ? [] : Self.name(value, at: path, rule: rule)
    }

    /// Applies one of `NameRules` to a required text.
    static func name(required value: String, _ path: FieldPath, _ rule: (String) -> [String]) -> [FieldError] {
        value.isEmpty ? [.required(path)] : Self.name(value, at: path, rule: rule)
    }

    /// As `name(required:)`, for a field of which declarative validation checks only that it is set.
    static func name(declaredRequired value: String, _ path: FieldPath, _ rule: (String) -> [String]) -> [FieldError] {
        value.isEmpty ? Self.missing(path) : Self.name(value, at: path, rule: rule)
    }

    /// Applies one of `NameRules`.
    static func name(_ value: String, at path: FieldPath, rule: (String) -> [String]) -> [FieldError] {
        rule(value).map { .invalid(path, value, $0) }
    }

    static func labels(_ labels: [String: String], _ path: FieldPath) -> [FieldError] {
        labels.sorted { $0.key < $1.key }.flatMap { key, value in
            Self.name(key, at: path, rule: NameRules.qualifiedName)
                + Self.name(value, at: path, rule: NameRules.labelValue)
        }
    }

    static func selector(_ selector: MetaV1.LabelSelector?, _ path: FieldPath) -> [FieldError] {
        guard let selector else { return [] }
        var errors = Self.labels(selector.matchLabels, path.child("matchLabels"))
        for (index, expression) in selector.matchExpressions.enumerated() {
            let place = path.child("matchExpressions").index(index)
            switch expression.operator {
            case .in, .notIn:
                if expression.values.isEmpty {
                    let detail = "must be specified when `operator` is 'In' or 'NotIn'"
                    errors.append(.required(place.child("values"), detail))
                }
            case .exists, .doesNotExist:
                if !expression.values.isEmpty {
                    let detail = "may not be specified when `operator` is 'Exists' or 'DoesNotExist'"
                    errors.append(.forbidden(place.child("values"), detail))
                }
            default:
                errors.append(.invalid(place.child("operator"), expression.operator, "not a valid selector operator"))
            }
            errors += Self.name(expression.key, at: place.child("key"), rule: NameRules.qualifiedName)
            for (valueIndex, value) in expression.values.enumerated() {
                errors += Self.name(value, at: place.child("values").index(valueIndex), rule: NameRules.labelValue)
            }
        }
        return errors
    }

    static func portNumber(_ value: Int32, _ path: FieldPath) -> [FieldError] {
        NameRules.portNumber(Int64(value)).map { .invalid(path, .integer(value), $0) }
    }

    static func portNumberOrName(_ value: IntStr.IntOrString, _ path: FieldPath) -> [FieldError] {
        value.isString
            ? Self.name(value.strVal, at: path, rule: NameRules.portName) : Self.portNumber(value.intVal, path)
    }

    /// A count or a percentage, neither below zero.
    static func countOrPercent(_ value: IntStr.IntOrString?, _ path: FieldPath) -> [FieldError] {
        guard let value else { return [] }
        guard value.isString else { return Self.nonNegative(value.intVal, path) }
        let digits = value.strVal.dropLast().utf8
        let isPercent = value.strVal.hasSuffix("%") && !digits.isEmpty && digits.allSatisfy(NameRules.isDigit)
        return isPercent ? [] : [.invalid(path, .message(value), NameRules.percentError)]
    }

    static func notMoreThanAll(_ value: IntStr.IntOrString?, _ path: FieldPath) -> [FieldError] {
        guard let value, let percent = value.percent, percent > 100 else { return [] }
        return [.invalid(path, .message(value), "must not be greater than 100%")]
    }

    static func count(_ elements: some Collection, max: Int, _ path: FieldPath) -> [FieldError] {
        elements.count > max ? [.tooMany(path, count: elements.count, max: max)] : []
    }

    /// Validates a domain-prefixed path such as `acme.io/foo`.
    static func domainPath(_ value: String, _ path: FieldPath) -> [FieldError] {
        if value.isEmpty { return [.required(path)] }
        let parts = value.split(separator: "/", maxSplits: 1, omittingEmptySubsequences: false).map(String.init)
        guard parts.count == 2, !parts[0].isEmpty, !parts[1].isEmpty else {
            return [.invalid(path, value, #"must be a domain-prefixed path (such as "acme.io/foo")"#)]
        }
        return Self.name(parts[0], at: path, rule: NameRules.dnsSubdomain)
            + Self.name(parts[1], at: path, rule: NameRules.httpPath)
    }

    /// Reports every value that already occurs earlier in the list.
    static func unique(_ values: [(value: String, path: FieldPath)]) -> [FieldError] {
        var seen: TextSet = []
        return values.filter { !$0.value.isEmpty && !seen.insert($0.value).inserted }
            .map { .duplicate($0.path, .string($0.value)) }
    }

    /// Validates a relative path without `..` elements.
    static func descendingPath(_ value: String, _ path: FieldPath) -> [FieldError] {
        (value.hasPrefix("/") ? [.invalid(path, value, "must be a relative path")] : []) + Self.noBacksteps(value, path)
    }

    /// Validates a file path in an atomically written volume, where names that begin with `..` are reserved.
    static func filePath(_ value: String, _ path: FieldPath) -> [FieldError] {
        let errors = Self.required(value, path) + Self.descendingPath(value, path)
        guard value.hasPrefix(".."), value != "..", !value.hasPrefix("../") else { return errors }
        return errors + [.invalid(path, value, "must not start with '..'")]
    }

    static func noBacksteps(_ value: String, _ path: FieldPath) -> [FieldError] {
        value.contains("..") && value.split(separator: "/").contains("..")
            ? [.invalid(path, value, "must not contain '..'")] : []
    }

    /// The permission bits of a file.
    static func fileMode(_ mode: Int32?, _ path: FieldPath) -> [FieldError] {
        guard let mode, !(0...0o777).contains(mode) else { return [] }
        return [.invalid(path, .integer(mode), "must be a number between 0 and 0777 (octal), both inclusive")]
    }

    static let notCanonical = "must be in canonical form"

    /// Validates a CIDR.
    static func network(_ value: String, _ path: FieldPath) -> [FieldError] {
        guard let text = AddressText(range: value) else {
            return [.invalid(path, value, "must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)")]
        }
        return text.problem.map { [.invalid(path, value, $0.rawValue)] } ?? []
    }

    static func ipAddress(_ value: String, _ path: FieldPath) -> [FieldError] {
        guard let text = AddressText(address: value) else {
            return [.invalid(path, value, "must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)")]
        }
        return text.problem.map { [.invalid(path, value, $0.rawValue)] } ?? []
    }

    /// Validates a CIDR in a field that allows only one way to write it.
    static func canonicalNetwork(_ value: String, _ path: FieldPath) -> [FieldError] {
        Self.network(value, path) + Self.spelling(value, of: AddressText(range: value), at: path)
    }

    /// Validates an IP address in a field that allows only one way to write it.
    static func canonicalAddress(_ value: String, _ path: FieldPath) -> [FieldError] {
        Self.ipAddress(value, path) + Self.spelling(value, of: AddressText(address: value), at: path)
    }

    private static func spelling(_ value: String, of text: AddressText?, at path: FieldPath) -> [FieldError] {
        guard let text, text.problem == nil, text.canonical != value else { return [] }
        return [.invalid(path, value, "\(Self.notCanonical) (\(GoSyntax.quoted(text.canonical)))")]
    }

    /// Validates an IP address that other machines must reach: not unspecified, loopback or link-local.
    static func nonSpecialAddress(_ value: String, _ path: FieldPath) -> [FieldError] {
        guard let address = AddressText(address: value)?.address else {
            return [.invalid(path, value, "must be a valid IP address")]
        }
        let forbidden: String
        switch address.specialRange {
        case nil: return []
        case .unspecified: forbidden = "unspecified (\(value))"
        case .loopback: forbidden = "in the loopback range (127.0.0.0/8, ::1/128)"
        case .linkLocal: forbidden = "in the link-local range (169.254.0.0/16, fe80::/10)"
        case .linkLocalMulticast: forbidden = "in the link-local multicast range (224.0.0.0/24, ff02::/10)"
        }
        return [.invalid(path, value, "may not be \(forbidden)")]
    }
}
