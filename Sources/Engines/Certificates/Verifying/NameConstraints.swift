internal import SwiftASN1

/// The limits that a CA's certificate sets for the subject alternative names below it (RFC 5280 §4.2.1.10).
///
/// The work for a name does not grow with the number of constraints, since a CA may have thousands.
struct NameConstraints: Sendable {
    /// Domains, each of which covers itself and all names below it. One with a leading dot covers only those below it.
    private struct Domains {
        /// The constraints as they were written, by their lower case.
        private var constraints: [String: String] = [:]
        /// The same by what follows their first label.
        private var byParent: [String: String] = [:]
        private var longest = 0

        var isEmpty: Bool { self.constraints.isEmpty }

        /// Returns false for a malformed constraint.
        mutating func add(_ constraint: String) -> Bool {
            let folded = DomainName.folded(constraint)
            self.constraints[folded] = constraint
            if let parent = folded.cut(at: ".").tail { self.byParent[parent] = folded }
            self.longest = max(self.longest, folded.utf8.count)
            return DomainName.isValid(constraint: constraint)
        }

        /// Returns a constraint that covers a name.
        /// - Parameter partly: true if it is enough to cover one of the names for which a wildcard stands.
        func cover(of name: String, partly: Bool) -> String? {
            let folded = DomainName.folded(name)
            let end = Array(folded.utf8.suffix(self.longest + 1))
            let starts = end.indices.filter { end[$0] == UInt8(ascii: ".") }.flatMap { [$0, $0 + 1] }
            let suffixes = [""] + starts.reversed().map { String(decoding: end[$0...], as: UTF8.self) } + [folded]
            if let found = suffixes.lazy.compactMap({ self.constraints[$0] }).first { return found }
            return partly && folded.hasPrefix("*") ? folded.cut(at: ".").tail.flatMap { self.byParent[$0] } : nil
        }
    }

    /// The permitted or the excluded names.
    private struct Subtrees {
        var dns = Domains()
        var uris = Domains()
        var emailDomains = Domains()
        var emails: Set<EmailAddress> = []
        /// The ranges without host bits, by their prefix lengths.
        var ranges: [Int: Set<CIDR>] = [:]
        var hasOtherKinds = false

        /// Returns false for a malformed constraint.
        mutating func add(_ name: ASN1Node) -> Bool {
            let text = String(decoding: name.bytes, as: UTF8.self)
            switch AlternativeNames.Kind(rawValue: name.tag) {
            case .dns?: return self.dns.add(text)
            case .uri?: return IPAddress(text) == nil && self.uris.add(text)
            case .email? where !text.contains("@"): return self.emailDomains.add(text)
            case .email?:
                guard name.bytes.allSatisfy({ $0 < 0x80 }), let address = EmailAddress(text) else { return false }
                self.emails.insert(address)
            case .ip?:
                guard let range = Self.range(Array(name.bytes)) else { return false }
                self.ranges[range.prefixLength, default: []].insert(range.masked)
            case nil: self.hasOtherKinds = true
            }
            return true
        }

        /// Reads an address that is followed by its mask.
        private static func range(_ bytes: [UInt8]) -> CIDR? {
            guard let address = IPAddress(bytes: Array(bytes.prefix(bytes.count / 2))),
                let mask = IPAddress(bytes: Array(bytes.dropFirst(bytes.count / 2))), mask.family == address.family
            else { return nil }
            let length = mask.number.nonzeroBitCount
            guard length == 0 || length + mask.number.trailingZeroBitCount == mask.family.bits else { return nil }
            return CIDR(address: address, prefixLength: length)
        }

        /// As in Go, an IPv4-mapped address lies in no range of other IPv6 addresses.
        func cover(of address: IPAddress) -> String? {
            for (length, ranges) in self.ranges.sorted(by: { $0.key < $1.key }) {
                guard let range = CIDR(address: address, prefixLength: length)?.masked else { continue }
                if ranges.contains(range), range.address.isMapped == address.isMapped { return range.description }
            }
            return nil
        }
    }

    private var permitted = Subtrees()
    private var excluded = Subtrees()

    /// True if there are constraints for other kinds of names, such as the subject's. Those are not checked.
    var hasOtherKinds: Bool { self.permitted.hasOtherKinds || self.excluded.hasOtherKinds }
    /// False if all constraints are of such kinds.
    private(set) var isEffective = false

    init(_ fields: DERFields) throws(CertificateError) {
        var fields = fields
        var count = 0
        for (number, subtrees) in [(UInt8(0), \Self.permitted), (1, \Self.excluded)] {
            guard fields.has(DERFields.Tag.constructed(number)) else { continue }
            for var subtree in try fields.list(DERFields.Tag.constructed(number)) {
                let name = try subtree.next()
                guard self[keyPath: subtrees].add(name) else { throw subtree.failure }
                self.isEffective = self.isEffective || AlternativeNames.Kind(rawValue: name.tag) != nil
                count += 1
            }
        }
        guard fields.isEmpty, count > 0 else { throw fields.failure }
    }

    /// Returns what is wrong with the first name that breaks a constraint; nil if none does.
    func violation(by names: AlternativeNames) -> String? {
        guard self.isEffective else { return nil }
        var violations = names.ipAddresses.compactMap(self.violation(byAddress:))
        violations += names.dnsNames.compactMap(self.violation(byDNSName:))
        violations += names.uris.compactMap(self.violation(byURI:))
        violations += names.emailAddresses.compactMap(self.violation(byEmail:))
        return violations.first
    }

    private func violation(byAddress address: IPAddress) -> String? {
        self.violation("IP address", "\(address)", isLimited: !self.permitted.ranges.isEmpty) { subtrees, _ in
            subtrees.cover(of: address)
        }
    }

    private func violation(byDNSName name: String) -> String? {
        guard DomainName.isValid(name) else { return "x509: cannot parse dnsName \(GoSyntax.quoted(name))" }
        return self.violation("DNS name", name, isLimited: !self.permitted.dns.isEmpty) {
            $0.dns.cover(of: name, partly: $1)
        }
    }

    private func violation(byURI text: String) -> String? {
        guard let uri = URIName(text), !uri.authority.isEmpty, !uri.host.hasPrefix("["), IPAddress(uri.host) == nil,
            DomainName.isValid(uri.host)
        else { return "URI without a domain (\(GoSyntax.quoted(text))) cannot be matched against constraints" }
        return self.violation("URI", text, isLimited: !self.permitted.uris.isEmpty) {
            $0.uris.cover(of: uri.host, partly: $1)
        }
    }

    private func violation(byEmail text: String) -> String? {
        guard let address = EmailAddress(text) else { return "cannot parse rfc822Name \(GoSyntax.quoted(text))" }
        let isLimited = !self.permitted.emails.isEmpty || !self.permitted.emailDomains.isEmpty
        return self.violation("email address", text, isLimited: isLimited) {
            $0.emails.contains(address) ? text : $0.emailDomains.cover(of: address.domain, partly: $1)
        }
    }

    /// - Parameters:
    ///   - isLimited: true if names of this kind are among the permitted ones, so that all others are not.
    ///   - cover: returns a constraint that covers the name, or with `partly` a part of it.
    private func violation(
        _ kind: String,
        _ name: String,
        isLimited: Bool,
        cover: (Subtrees, _ partly: Bool) -> String?
    ) -> String? {
        if isLimited, cover(self.permitted, false) == nil {
            return "\(kind) \(GoSyntax.quoted(name)) is not permitted by any constraint"
        }
        return cover(self.excluded, true).map {
            "\(kind) \(GoSyntax.quoted(name)) is excluded by constraint \(GoSyntax.quoted($0))"
        }
    }
}
