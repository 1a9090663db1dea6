internal import SwiftASN1

/// The subject alternative names of the four kinds that Go knows (RFC 5280 §4.2.1.6). All texts are ASCII.
package struct AlternativeNames: Sendable {
    /// The tags of a GeneralName.
    enum Kind: UInt8 {
        case email = 0x81, dns = 0x82, uri = 0x86, ip = 0x87
    }

    package private(set) var dnsNames: [String] = []
    package private(set) var ipAddresses: [IPAddress] = []
    package private(set) var emailAddresses: [String] = []
    package private(set) var uris: [String] = []
    /// True if there are names of other kinds.
    package private(set) var hasOthers = false
    /// The extension's value; nil if there is no such extension.
    package private(set) var der: ArraySlice<UInt8>?

    var isEmpty: Bool {
        self.dnsNames.isEmpty && self.ipAddresses.isEmpty && self.emailAddresses.isEmpty && self.uris.isEmpty
    }

    init() {}

    init(_ der: ArraySlice<UInt8>) throws(CertificateError) {
        var outer = try DERFields(der, named: "subject alternative name")
        var names = try outer.enter()
        while !names.isEmpty {
            let node = try names.next()
            guard let kind = Kind(rawValue: node.tag) else {
                self.hasOthers = true
                continue
            }
            guard self.add(node.bytes, as: kind) else { throw names.failure }
        }
        self.der = der
    }

    /// Returns false for a malformed name.
    private mutating func add(_ bytes: ArraySlice<UInt8>, as kind: Kind) -> Bool {
        let text = String(decoding: bytes, as: UTF8.self)
        switch kind {
        case .ip:
            guard let address = IPAddress(bytes: Array(bytes)) else { return false }
            self.ipAddresses.append(address)
            return true
        case .dns: self.dnsNames.append(text)
        case .email: self.emailAddresses.append(text)
        case .uri:
            guard let uri = URIName(text), DomainName.isValid(uri.authority) else { return false }
            self.uris.append(text)
        }
        return bytes.allSatisfy { $0 < 0x80 }
    }
}
