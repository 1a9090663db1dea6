internal import SwiftASN1

/// The name of a subject or an issuer (RFC 5280 §4.1.2.4). Two names are the same only if their bytes are.
package struct X509Name: Sendable, CustomStringConvertible {
    private static let commonNameType: UInt = 3
    private static let organizationType: UInt = 10
    /// Kubernetes' attribute for a user's UID.
    private static let userUIDType: ASN1ObjectIdentifier = [1, 3, 6, 1, 4, 1, 57683, 2]

    package let der: ArraySlice<UInt8>
    /// The last common name, which is the name of a user; empty if there is none.
    package private(set) var commonName = ""
    /// The organizations in their order, which are the groups of a user.
    package private(set) var organizations: [String] = []
    /// The values of the attribute for a user's UID.
    package private(set) var userUIDs: [String] = []
    private var attributes: [(type: ASN1ObjectIdentifier, value: String)] = []

    /// A short form for messages, in quotes.
    package var description: String {
        let name = self.commonName.isEmpty ? self.attributes.last?.value ?? "" : self.commonName
        return GoSyntax.quoted(String(name.prefix(128)))
    }

    init(_ node: ASN1Node, named field: String) throws(CertificateError) {
        self.der = node.encodedBytes
        var sets = DERFields(of: node, named: field)
        while !sets.isEmpty {
            for var attribute in try sets.list(DERFields.Tag.set) {
                let type = try attribute.objectID()
                guard let value = Self.text(of: try attribute.next()) else { throw attribute.failure }
                self.attributes.append((type, value))
            }
        }
        self.commonName = self.values(ofType: Self.commonNameType).last ?? ""
        self.organizations = self.values(ofType: Self.organizationType)
        self.userUIDs = self.attributes.filter { $0.type == Self.userUIDType }.map(\.value)
    }

    /// Returns the values of the X.520 attribute type 2.5.4.`number`, in order.
    package func values(ofType number: UInt) -> [String] {
        let type: ASN1ObjectIdentifier = [2, 5, 4, number]
        return self.attributes.filter { $0.type == type }.map(\.value)
    }

    /// Decodes the string types that Go knows; nil for another type, or for bytes that the type does not allow.
    private static func text(of node: ASN1Node) -> String? {
        guard case .primitive(let bytes) = node.content else { return nil }
        func ascii(_ isAllowed: (UInt8) -> Bool) -> String? {
            bytes.allSatisfy(isAllowed) ? String(decoding: bytes, as: UTF8.self) : nil
        }
        return switch node.identifier {
        case .utf8String: String(validating: bytes, as: UTF8.self)
        case .ia5String: ascii { $0 < 0x80 }
        // X.680 §41.4 lacks the asterisk and the ampersand, but CAs have used them.
        case .printableString: ascii { $0.isLetterOrDigit || " '()+,-./:=?*&".utf8.contains($0) }
        case .numericString: ascii("0123456789 ".utf8.contains)
        // In practice, this type holds Latin-1.
        case .teletexString: String(decoding: bytes.map(UInt16.init), as: UTF16.self)
        case .bmpString: Self.text(ofUCS2: Array(bytes))
        default: nil
        }
    }

    private static func text(ofUCS2 bytes: [UInt8]) -> String? {
        guard bytes.count.isMultiple(of: 2) else { return nil }
        var units = stride(from: 0, to: bytes.count, by: 2).map { UInt16(bytes[$0]) << 8 | UInt16(bytes[$0 + 1]) }
        if units.last == 0 { units.removeLast() }
        let isText = units.allSatisfy { Unicode.Scalar($0)?.properties.isNoncharacterCodePoint == false }
        return isText ? String(decoding: units, as: UTF16.self) : nil
    }
}
