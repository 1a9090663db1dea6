/// The error messages of name validation: Kubernetes' own, which clients and people recognize.
extension NameRules {
    private static let label = "[a-z0-9]([-a-z0-9]*[a-z0-9])?"
    private static let subdomain = #"\#(label)(\.\#(label))*"#

    static let dnsLabelError = Self.expression(
        "a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and "
            + "end with an alphanumeric character",
        pattern: Self.label,
        examples: ["my-name", "123-abc"]
    )

    static let dnsSubdomainError = Self.expression(
        "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must "
            + "start and end with an alphanumeric character",
        pattern: Self.subdomain,
        examples: ["example.com"]
    )

    static let searchDomainError = Self.expression(
        "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '_', '-' or '.', and must "
            + "start and end with an alphanumeric character",
        pattern: #"_?[a-z0-9]([-_a-z0-9]*[a-z0-9])?(\._?[a-z0-9]([-_a-z0-9]*[a-z0-9])?)*"#,
        examples: ["example.com"]
    )

    static let dns1035LabelError = Self.expression(
        "a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic "
            + "character, and end with an alphanumeric character",
        pattern: "[a-z]([-a-z0-9]*[a-z0-9])?",
        examples: ["my-name", "abc-123"]
    )

    static let wildcardSubdomainError = Self.expression(
        "a wildcard DNS-1123 subdomain must start with '*.', followed by a valid DNS subdomain, which must consist "
            + "of lower case alphanumeric characters, '-' or '.' and end with an alphanumeric character",
        pattern: #"\*\."# + Self.subdomain,
        examples: ["*.example.com"]
    )

    static let qualifiedNameError = Self.expression(
        "must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric "
            + "character",
        pattern: "([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]",
        examples: ["MyName", "my.name", "123-abc"]
    )

    static let qualifiedFormError =
        Self.expression(
            "a valid label key must consist of alphanumeric characters, '-', '_' or '.', and must start and end with "
                + "an alphanumeric character",
            pattern: "([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]",
            examples: ["MyName", "my.name", "123-abc"]
        ) + " with an optional DNS subdomain prefix and '/' (e.g. 'example.com/MyName')"

    static let labelValueError = Self.expression(
        "a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must "
            + "start and end with an alphanumeric character",
        pattern: "(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?",
        examples: ["MyValue", "my_value", "12345"]
    )

    static let configMapKeyError = Self.expression(
        "a valid config key must consist of alphanumeric characters, '-', '_' or '.'",
        pattern: "[-._a-zA-Z0-9]+",
        examples: ["key.name", "KEY_NAME", "key-name"]
    )

    static let environmentNameError =
        "a valid environment variable name must consist only of printable ASCII characters other than '='"

    /// The message for a text that is not a percentage.
    package static let percentError = Self.expression(
        "a valid percent string must be a numeric string followed by an ending '%'",
        pattern: "[0-9]+%",
        examples: ["1%", "93%"]
    )

    /// The message for a text that is not the name of an HTTP header.
    package static let httpHeaderError = Self.expression(
        "a valid HTTP header must consist of alphanumeric characters or '-'",
        pattern: "[-A-Za-z0-9]+",
        examples: ["X-Header-Name"]
    )

    static let httpPathError = Self.expression(
        "Invalid path",
        pattern: #"[A-Za-z0-9/\-._~%!$&'()*+,;=:]+"#,
        examples: []
    )

    /// The form in which Kubernetes reports a mismatch with a regular expression.
    static func expression(_ message: String, pattern: String, examples: [String]) -> String {
        guard !examples.isEmpty else { return "\(message) (regex used for validation is '\(pattern)')" }
        let quoted = examples.map { "'\($0)', " }.joined(separator: " or ")
        return "\(message) (e.g. \(quoted)regex used for validation is '\(pattern)')"
    }

    /// Returns the message for a number outside a range.
    package static func rangeError(_ range: ClosedRange<Int64>) -> String {
        "must be between \(range.lowerBound) and \(range.upperBound), inclusive"
    }
}
