/// Kubernetes' validation rules for names. Each rule returns error messages in Kubernetes' wording; none means valid.
@usableFromInline package enum NameRules {
    /// The longest DNS label.
    package static let labelMax = 63
    /// The longest DNS subdomain.
    package static let subdomainMax = 253

    /// Validates an RFC 1123 label, as used for the names of namespaces, Service ports and containers.
    package static func dnsLabel(_ value: String) -> [String] {
        var errors = Self.lengthErrors(value, max: Self.labelMax)
        if !Self.isDNSLabel(value.utf8) {
            errors.append(Self.isDNSSubdomain(value) ? "must not contain dots" : Self.dnsLabelError)
        }
        return errors
    }

    /// Validates an RFC 1123 subdomain, as used for the names of most objects.
    package static func dnsSubdomain(_ value: String) -> [String] {
        var errors = Self.lengthErrors(value, max: Self.subdomainMax)
        if !Self.isDNSSubdomain(value) { errors.append(Self.dnsSubdomainError) }
        return errors
    }

    /// Validates a DNS search domain: a subdomain whose labels may have underscores (KEP-4427).
    package static func searchDomain(_ value: String) -> [String] {
        let underscore = UInt8(ascii: "_")
        let labels = value.utf8.split(separator: UInt8(ascii: "."), omittingEmptySubsequences: false)
        let isValid = labels.allSatisfy { label in
            let rest = label.dropFirst(label.first == underscore ? 1 : 0)
            return Self.isDNSLabel(rest.map { $0 == underscore ? UInt8(ascii: "-") : $0 })
        }
        let isLong = value.utf8.count > Self.subdomainMax
        return (isLong ? ["must be no more than \(Self.subdomainMax) characters"] : [])
            + (isValid ? [] : [Self.searchDomainError])
    }

    /// Validates an RFC 1035 label, which begins with a letter.
    package static func dns1035Label(_ value: String) -> [String] {
        var errors = Self.lengthErrors(value, max: Self.labelMax)
        if !Self.isDNSLabel(value.utf8) || !(value.utf8.first.map(Self.isLowerLetter) ?? false) {
            errors.append(Self.dns1035LabelError)
        }
        return errors
    }

    /// Validates a subdomain whose first label is `*`, as used for Ingress hosts.
    package static func wildcardSubdomain(_ value: String) -> [String] {
        var errors = Self.lengthErrors(value, max: Self.subdomainMax)
        if !value.hasPrefix("*.") || !Self.isDNSSubdomain(value.dropFirst(2)) {
            errors.append(Self.wildcardSubdomainError)
        }
        return errors
    }

    /// Validates a segment of a URL path, as used for the names of RBAC objects.
    package static func pathSegment(_ value: String) -> [String] {
        if value == "." || value == ".." { return ["may not be '\(value)'"] }
        guard value.utf8.contains(where: { $0 == UInt8(ascii: "/") || $0 == UInt8(ascii: "%") }) else { return [] }
        return ["/", "%"].filter(value.contains).map { "may not contain '\($0)'" }
    }

    /// - Parameter unit: the message's word for bytes, which Kubernetes calls so only in labels.
    static func lengthErrors(_ value: some StringProtocol, max: Int, unit: String = "characters") -> [String] {
        value.utf8.count > max ? ["must be no more than \(max) \(unit)"] : []
    }

    static func isDNSLabel(_ bytes: some BidirectionalCollection<UInt8>) -> Bool {
        guard let first = bytes.first, let last = bytes.last else { return false }
        return Self.isLowerAlphanumeric(first) && Self.isLowerAlphanumeric(last)
            && bytes.allSatisfy { Self.isLowerAlphanumeric($0) || $0 == UInt8(ascii: "-") }
    }

    static func isDNSSubdomain(_ value: some StringProtocol) -> Bool {
        let dot = UInt8(ascii: ".")
        let hyphen = UInt8(ascii: "-")
        var last = dot
        for byte in value.utf8 {
            let isJoint = byte == dot ? Self.isLowerAlphanumeric(last) : byte == hyphen && last != dot
            guard isJoint || Self.isLowerAlphanumeric(byte) else { return false }
            last = byte
        }
        return Self.isLowerAlphanumeric(last)
    }

    @inlinable static func isLowerLetter(_ byte: UInt8) -> Bool {
        (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(byte)
    }

    /// Returns true for an ASCII digit.
    @inlinable package static func isDigit(_ byte: UInt8) -> Bool {
        (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(byte)
    }

    @inlinable static func isLetter(_ byte: UInt8) -> Bool {
        Self.isLowerLetter(byte) || (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains(byte)
    }

    /// Returns true for an ASCII digit or lowercase letter.
    @inlinable package static func isLowerAlphanumeric(_ byte: UInt8) -> Bool {
        Self.isLowerLetter(byte) || Self.isDigit(byte)
    }

    /// Returns true for an ASCII digit or letter.
    @inlinable package static func isAlphanumeric(_ byte: UInt8) -> Bool {
        Self.isLetter(byte) || Self.isDigit(byte)
    }
}
