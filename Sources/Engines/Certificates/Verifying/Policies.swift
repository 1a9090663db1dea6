internal import SwiftASN1

/// The extensions about certificate policies (RFC 5280 §4.2.1.4, 5, 11 and 14).
struct Policies: Sendable {
    /// The content of an OBJECT IDENTIFIER. Those of policies may have arcs of any size.
    private typealias Identifier = ArraySlice<UInt8>

    private static let any: Identifier = [0x55, 0x1D, 0x20, 0x00]

    private var identifiers: Set<Identifier> = []
    /// The policies below this certificate that stand for a policy above it.
    private var mappings: [Identifier: Set<Identifier>] = [:]
    /// The numbers of further certificates after which a policy is required, mappings are forbidden, and `any` stops
    /// counting. A negative number sets no limit.
    private var requiresPolicyAfter = -1
    private var inhibitsMappingAfter = -1
    var inhibitsAnyAfter = -1

    mutating func read(identifiers list: [DERFields]) throws(CertificateError) {
        for var fields in list {
            let bytes = try fields.next(DERFields.Tag.objectID).bytes
            // An arc has no leading zeros, and ends with a byte whose top bit is clear (X.690 §8.19.2).
            let isPadded = zip([0] + bytes, bytes).contains { $0 < 0x80 && $1 == 0x80 }
            guard bytes.last ?? 0x80 < 0x80, !isPadded, self.identifiers.insert(bytes).inserted else {
                throw fields.failure
            }
        }
    }

    mutating func read(mappings list: [DERFields]) throws(CertificateError) {
        for var fields in list {
            let issuer = try fields.next(DERFields.Tag.objectID).bytes
            self.mappings[issuer, default: []].insert(try fields.next(DERFields.Tag.objectID).bytes)
        }
    }

    mutating func read(constraints: DERFields) throws(CertificateError) {
        var fields = constraints
        let first = DERFields.Tag.primitive(0)
        let second = DERFields.Tag.primitive(1)
        if fields.has(first) { self.requiresPolicyAfter = try fields.integer(first) }
        if fields.has(second) { self.inhibitsMappingAfter = try fields.integer(second) }
    }

    /// True if a path, from the leaf to the trusted certificate, has a policy wherever it requires one (RFC 5280 §6.1).
    ///
    /// Kubernetes asks for no particular policy. So it only matters whether the RFC's tree reaches the leaf, and its
    /// lowest level is all that is kept.
    static func allow(_ path: [X509Certificate]) -> Bool {
        var walk = Walk(steps: path.count)
        let issued = path.dropLast()
        for certificate in issued.dropFirst().reversed() {
            let isSelfIssued = certificate.subject.der == certificate.issuer.der
            guard walk.pass(certificate.extensions.policies, isSelfIssued: isSelfIssued) else { return false }
        }
        return issued.first.map { walk.ends(at: $0.extensions.policies) } ?? true
    }

    /// The state on the way down a path.
    private struct Walk {
        /// The policies that the next certificate may continue; nil once a certificate had none.
        private var expected: Set<Identifier>? = [Policies.any]
        private var (untilRequired, untilNoMapping, untilNoAny): (Int, Int, Int)

        init(steps: Int) {
            self.untilRequired = steps
            self.untilNoMapping = steps
            self.untilNoAny = steps
        }

        /// Goes past an intermediate CA. Returns false if it has a mapping that is not allowed.
        mutating func pass(_ policies: Policies, isSelfIssued: Bool) -> Bool {
            self.expected = self.continued(by: policies, allowsAny: self.untilNoAny > 0 || isSelfIssued)
            if let valid = self.expected {
                self.expected = valid.subtracting(policies.mappings.keys)
                for (issuer, subjects) in policies.mappings where self.untilNoMapping > 0 {
                    guard issuer != Policies.any, !subjects.contains(Policies.any) else { return false }
                    if valid.contains(issuer) || valid.contains(Policies.any) { self.expected?.formUnion(subjects) }
                }
            }
            func count(_ left: inout Int, limit: Int) {
                left = min(isSelfIssued ? left : max(left - 1, 0), limit < 0 ? .max : limit)
            }
            count(&self.untilRequired, limit: policies.requiresPolicyAfter)
            count(&self.untilNoMapping, limit: policies.inhibitsMappingAfter)
            count(&self.untilNoAny, limit: policies.inhibitsAnyAfter)
            return true
        }

        /// True if the leaf has a valid policy, or needs none.
        func ends(at leaf: Policies) -> Bool {
            let isRequired = self.untilRequired <= 1 || leaf.requiresPolicyAfter == 0
            return !isRequired || self.continued(by: leaf, allowsAny: self.untilNoAny > 0)?.isEmpty == false
        }

        private func continued(by policies: Policies, allowsAny: Bool) -> Set<Identifier>? {
            guard let expected, !policies.identifiers.isEmpty else { return nil }
            let named = policies.identifiers.subtracting([Policies.any])
            let valid = expected.contains(Policies.any) ? named : named.intersection(expected)
            return allowsAny && policies.identifiers.contains(Policies.any) ? valid.union(expected) : valid
        }
    }
}
