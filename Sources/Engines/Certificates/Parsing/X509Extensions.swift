internal import SwiftASN1

/// The extensions of a certificate (RFC 5280 §4.2). One that Go reads must be well formed, even if nothing uses it.
struct X509Extensions: Sendable {
    private typealias Tag = DERFields.Tag

    /// One extension before its value is read.
    struct Entry {
        let id: ASN1ObjectIdentifier
        let isCritical: Bool
        let value: ArraySlice<UInt8>

        /// Takes the next field, which is a list of extensions. None may occur twice.
        static func all(from outer: inout DERFields) throws(CertificateError) -> [Entry] {
            var entries: [Entry] = []
            for var fields in try outer.list() {
                let id = try fields.objectID()
                let isCritical = try fields.flag()
                entries.append(Entry(id: id, isCritical: isCritical, value: try fields.next(Tag.octetString).bytes))
            }
            guard Set(entries.map(\.id)).count == entries.count else {
                throw CertificateError(.malformed, "certificate contains duplicate extensions")
            }
            return entries
        }
    }

    private enum Kind {
        case subjectKeyID, keyUsage, alternativeNames, basicConstraints, nameConstraints, revocationLists, policies
        case policyMappings, authorityKeyID, policyConstraints, extendedKeyUsage, inhibitAnyPolicy, authorityAccess
    }

    static let alternativeNamesID: ASN1ObjectIdentifier = "2.5.29.17"
    private static let kinds: [ASN1ObjectIdentifier: Kind] = [
        "2.5.29.14": .subjectKeyID, "2.5.29.15": .keyUsage, Self.alternativeNamesID: .alternativeNames,
        "2.5.29.19": .basicConstraints, "2.5.29.30": .nameConstraints, "2.5.29.31": .revocationLists,
        "2.5.29.32": .policies, "2.5.29.33": .policyMappings, "2.5.29.35": .authorityKeyID,
        "2.5.29.36": .policyConstraints, "2.5.29.37": .extendedKeyUsage, "2.5.29.54": .inhibitAnyPolicy,
        "1.3.6.1.5.5.7.1.1": .authorityAccess,
    ]

    /// The flag of the basic constraints; nil without that extension.
    private(set) var isAuthority: Bool?
    /// The most intermediate CAs that may follow this certificate on the way to a leaf.
    private(set) var pathLengthMax: Int?
    /// False if the key usage names purposes, and signing certificates is none of them.
    private(set) var maySignCertificates = true
    /// The extended key usages; empty if the certificate may be used for anything.
    private(set) var purposes: [ASN1ObjectIdentifier] = []
    private(set) var names = AlternativeNames()
    private(set) var nameConstraints: NameConstraints?
    private(set) var policies = Policies()
    private(set) var subjectKeyID: ArraySlice<UInt8> = []
    private(set) var authorityKeyID: ArraySlice<UInt8> = []
    /// The first critical extension that is not understood. Nobody may rely on such a certificate.
    private(set) var unhandled: ASN1ObjectIdentifier?

    init(_ entries: [Entry]) throws(CertificateError) {
        for entry in entries {
            var isUnderstood = false
            if let kind = Self.kinds[entry.id] { isUnderstood = try self.read(entry, as: kind) }
            if entry.isCritical, !isUnderstood { self.unhandled = self.unhandled ?? entry.id }
        }
    }

    /// Returns false if the extension has content that is not understood.
    private mutating func read(_ entry: Entry, as kind: Kind) throws(CertificateError) -> Bool {
        var value = try DERFields(entry.value, named: "extension \(entry.id)")
        guard !entry.isCritical || ![.subjectKeyID, .authorityKeyID, .authorityAccess].contains(kind) else {
            throw CertificateError(.malformed, "extension \(entry.id) incorrectly marked critical")
        }
        switch kind {
        case .alternativeNames:
            self.names = try AlternativeNames(entry.value)
            return !self.names.isEmpty
        case .nameConstraints:
            self.nameConstraints = try NameConstraints(value.enter())
            return self.nameConstraints?.hasOtherKinds == false
        case .subjectKeyID: self.subjectKeyID = try value.next(Tag.octetString).bytes
        case .authorityKeyID:
            var fields = try value.enter()
            self.authorityKeyID = fields.optional(Tag.primitive(0))?.bytes ?? []
        case .keyUsage:
            // There are nine bits, of which keyCertSign is the sixth.
            let bytes = Array(try value.bits().bytes) + [0, 0]
            self.maySignCertificates = bytes[0] & 0x04 != 0 || (bytes[0] == 0 && bytes[1] < 0x80)
        case .extendedKeyUsage:
            var fields = try value.enter()
            while !fields.isEmpty { self.purposes.append(try fields.objectID()) }
        case .basicConstraints:
            var fields = try value.enter()
            self.isAuthority = try fields.flag()
            self.pathLengthMax = fields.has(Tag.integer) ? try fields.integer() : nil
            guard self.pathLengthMax ?? 0 >= 0 else { throw fields.failure }
        case .policies: try self.policies.read(identifiers: value.list())
        case .policyMappings: try self.policies.read(mappings: value.list())
        case .policyConstraints: try self.policies.read(constraints: value.enter())
        case .inhibitAnyPolicy: self.policies.inhibitsAnyAfter = try value.integer()
        case .authorityAccess: for var access in try value.list() { _ = try access.objectID() }
        case .revocationLists:
            for var point in try value.list() where point.has(Tag.constructed(0)) {
                var name = try point.enter(Tag.constructed(0))
                _ = try name.next(Tag.constructed(0))
            }
        }
        return true
    }
}
