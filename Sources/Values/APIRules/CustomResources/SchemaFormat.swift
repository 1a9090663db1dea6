internal import Core
internal import Documents
internal import KubernetesAPI

/// The formats that schemas may specify. An unknown format is ignored, with a warning when the CRD is written.
enum SchemaFormat {
    private static let checks: [String: @Sendable (String) -> Bool] = [
        "ipv4": { IPAddress(keepingMapped: $0)?.isIPv4 == true },
        "ipv6": { IPAddress(keepingMapped: $0)?.isIPv4 == false },
        "cidr": { CIDR(strict: $0) != nil },
        "mac": Self.isMAC,
        "uuid": Self.isUUID,
        "uuid3": { Self.isUUID($0) && Self.hex($0).dropFirst(12).first == "3" },
        "uuid4": { Self.isUUID($0) && Self.hex($0).dropFirst(12).first == "4" },
        "uuid5": { Self.isUUID($0) && Self.hex($0).dropFirst(12).first == "5" },
        "date": { $0.utf8.count == 10 && TimeText.decode($0 + "T00:00:00Z") != nil },
        "datetime": { TimeText.decode($0.uppercased()) != nil },
        "duration": { DurationText.decode($0) != nil },
        "email": Self.isEmail,
        "hostname": Self.isHostname,
        "uri": Self.isURI,
        "byte": { Base64.decode($0).0 != nil },
        "hexcolor": Self.isHexColor,
        "bsonobjectid": { $0.utf8.count == 24 && $0.allSatisfy(\.isHexDigit) },
        "k8sshortname": { NameRules.dnsLabel($0).isEmpty },
        "k8slongname": { NameRules.dnsSubdomain($0).isEmpty },
        "isbn10": { Self.isISBN10(Self.digits($0)) },
        "isbn13": { Self.isISBN13(Self.digits($0)) },
        "isbn": { Self.isISBN10(Self.digits($0)) || Self.isISBN13(Self.digits($0)) },
    ]

    /// The formats that Kubernetes knows, and for which any string is accepted here.
    private static let unchecked = ["password", "creditcard", "ssn", "rgbcolor"]

    /// True if the string matches the `format`, or the format is unknown.
    static func isValid(_ text: String, _ format: String) -> Bool {
        Self.checks[Self.normalized(format)]?(text) ?? true
    }

    /// True if a number is within the range of its type's format.
    static func isInRange(_ value: JSONValue, type: String, format: String) -> Bool {
        switch (type, format, value) {
        case ("integer", "int32", _): value.number.flatMap { Int32(exactly: $0) } != nil
        case ("integer", "int64", .double(let number)): Int64(exactly: number) != nil
        case ("number", "float", .double(let number)): Float(number).isFinite
        default: true
        }
    }

    /// The formats in a schema, at any depth, that mean nothing for the types that they are given to.
    static func unrecognized(in schema: JSONValue) -> [String] {
        let format = schema["format"]?.string ?? ""
        let isKnown =
            switch schema["type"]?.string ?? "" {
            case "", "string":
                Self.checks[Self.normalized(format)] != nil || Self.unchecked.contains(Self.normalized(format))
            case "integer": format == "int32" || format == "int64"
            case "number": format == "float" || format == "double"
            default: false
            }
        return (isKnown || format.isEmpty ? [] : [format]) + schema.innerSchemas.flatMap(Self.unrecognized)
    }

    /// Removes hyphens from a format's name, so that `date-time` and `datetime` are the same.
    private static func normalized(_ format: String) -> String { format.replacing("-", with: "") }

    private static func isMAC(_ text: String) -> Bool {
        for separator in [":", "-"] {
            let parts = text.split(separator: separator, omittingEmptySubsequences: false)
            let isWhole = [6, 8, 20].contains(parts.count)
            if isWhole, parts.allSatisfy({ $0.count == 2 && $0.allSatisfy(\.isHexDigit) }) { return true }
        }
        let parts = text.split(separator: ".", omittingEmptySubsequences: false)
        return [3, 4, 10].contains(parts.count) && parts.allSatisfy { $0.count == 4 && $0.allSatisfy(\.isHexDigit) }
    }

    private static func hex(_ text: String) -> String { text.filter { $0 != "-" } }

    private static func isUUID(_ text: String) -> Bool {
        let digits = Self.hex(text)
        return digits.utf8.count == 32 && digits.allSatisfy { $0.isASCII && $0.isHexDigit }
    }

    private static func isEmail(_ text: String) -> Bool {
        let parts = text.split(separator: "@", omittingEmptySubsequences: false)
        return parts.count == 2 && !parts[0].isEmpty && !parts[1].isEmpty
            && !text.contains(where: { $0.isWhitespace || "<>,;".contains($0) })
    }

    private static func isHostname(_ text: String) -> Bool {
        guard !text.isEmpty, text.utf8.count <= 255 else { return false }
        return text.split(separator: ".", omittingEmptySubsequences: false).allSatisfy { label in
            !label.isEmpty && label.utf8.count <= 63 && label.first != "-" && label.last != "-"
                && label.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "-") }
        }
    }

    private static func isURI(_ text: String) -> Bool {
        guard !text.isEmpty, !text.contains(where: { $0.isWhitespace || $0.asciiValue.map { $0 < 0x20 } ?? false })
        else { return false }
        if text.hasPrefix("/") { return true }
        guard let colon = text.firstIndex(of: ":"), let first = text.first, first.isASCII, first.isLetter else {
            return false
        }
        return text[..<colon].allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "+-.".contains($0)) }
    }

    private static func isHexColor(_ text: String) -> Bool {
        let digits = text.drop { $0 == "#" }
        return (digits.count == 3 || digits.count == 6) && text.count - digits.count <= 1
            && digits.allSatisfy(\.isHexDigit)
    }

    private static func digits(_ text: String) -> [Character] { text.filter { $0 != "-" && $0 != " " }.map(\.self) }

    private static func isISBN10(_ digits: [Character]) -> Bool {
        guard digits.count == 10 else { return false }
        var sum = 0
        for (place, digit) in digits.enumerated() {
            guard let value = digit == "X" && place == 9 ? 10 : digit.wholeNumberValue else { return false }
            sum += value * (10 - place)
        }
        return sum % 11 == 0
    }

    private static func isISBN13(_ digits: [Character]) -> Bool {
        guard digits.count == 13 else { return false }
        var sum = 0
        for (place, digit) in digits.enumerated() {
            guard let value = digit.wholeNumberValue else { return false }
            sum += value * (place % 2 == 0 ? 1 : 3)
        }
        return sum % 10 == 0
    }
}

extension JSONValue {
    /// The schemas directly inside this OpenAPI schema.
    var innerSchemas: [JSONValue] {
        var inner = ["items", "not", "additionalProperties"].compactMap { self[$0] }
        inner += ["allOf", "anyOf", "oneOf"].flatMap { self[$0]?.array ?? [] }
        return inner + (self["properties"]?.object?.members.map(\.value) ?? [])
    }
}
