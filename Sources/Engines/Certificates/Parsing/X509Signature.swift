internal import Crypto
internal import CryptoExtras
internal import SwiftASN1

/// The signature of a certificate or a request, with the bytes that it covers.
struct X509Signature: Sendable {
    private enum Scheme: String {
        case rsa = "RSA", rsaPSS = "RSA-PSS", ecdsa = "ECDSA", ed25519 = "Ed25519"
    }

    private enum Hash: String {
        case md5 = "MD5", sha1 = "SHA1", sha256 = "SHA256", sha384 = "SHA384", sha512 = "SHA512"
    }

    /// The identifiers of RFC 3279 §2.2, RFC 4055 §5 and RFC 5758 §3.2.
    private static let algorithms: [ASN1ObjectIdentifier: (Scheme, Hash)] = [
        "1.2.840.113549.1.1.4": (.rsa, .md5), "1.2.840.113549.1.1.5": (.rsa, .sha1), "1.3.14.3.2.29": (.rsa, .sha1),
        "1.2.840.113549.1.1.11": (.rsa, .sha256), "1.2.840.113549.1.1.12": (.rsa, .sha384),
        "1.2.840.113549.1.1.13": (.rsa, .sha512), "1.2.840.10045.4.1": (.ecdsa, .sha1),
        "1.2.840.10045.4.3.2": (.ecdsa, .sha256), "1.2.840.10045.4.3.3": (.ecdsa, .sha384),
        "1.2.840.10045.4.3.4": (.ecdsa, .sha512),
    ]
    private static let pssHashes: [ASN1ObjectIdentifier: (hash: Hash, bytes: Int)] = [
        "2.16.840.1.101.3.4.2.1": (.sha256, 32), "2.16.840.1.101.3.4.2.2": (.sha384, 48),
        "2.16.840.1.101.3.4.2.3": (.sha512, 64),
    ]
    private static let ed25519: ASN1ObjectIdentifier = "1.3.101.112"
    private static let mgf1: ASN1ObjectIdentifier = "1.2.840.113549.1.1.8"

    private let signed: ArraySlice<UInt8>
    private let value: ArraySlice<UInt8>
    /// Nil for an algorithm that is not supported.
    private let algorithm: (scheme: Scheme, hash: Hash)?

    /// Takes the algorithm and the signature, which follow the signed part in a certificate and in a request.
    init(of signed: ASN1Node, from fields: inout DERFields) throws(CertificateError) {
        let algorithm = try AlgorithmIdentifier(from: &fields)
        self.signed = signed.encodedBytes
        self.value = try fields.bitsAsBytes()
        self.algorithm =
            switch algorithm.id {
            case Self.ed25519: algorithm.parameters == nil ? (.ed25519, .sha512) : nil
            case .AlgorithmIdentifier.rsaPSS: (try? Self.hash(ofPSS: algorithm.parameters)).map { (.rsaPSS, $0) }
            default: Self.algorithms[algorithm.id]
            }
    }

    /// Throws unless a key has made this signature.
    /// - Parameter allowsSHA1: true where the signature only proves that its maker has the key, as in a request.
    func check(by key: X509PublicKey, allowsSHA1: Bool = false) throws(CertificateError) {
        guard let (scheme, hash) = self.algorithm else {
            throw CertificateError(.badSignature, "cannot verify signature: algorithm unimplemented")
        }
        let isValid: Bool?
        switch hash {
        case _ where scheme == .ed25519:
            guard case .ed25519(let key) = key.kind else { throw Self.failure(of: scheme) }
            isValid = key.isValidSignature(self.value, for: self.signed)
        case .sha1 where allowsSHA1: isValid = try? self.isValid(Insecure.SHA1.self, scheme, key)
        case .md5, .sha1:
            let name = scheme == .rsa ? "\(hash.rawValue)-RSA" : "ECDSA-\(hash.rawValue)"
            throw CertificateError(.badSignature, "cannot verify signature: insecure algorithm \(name)")
        case .sha256: isValid = try? self.isValid(SHA256.self, scheme, key)
        case .sha384: isValid = try? self.isValid(SHA384.self, scheme, key)
        case .sha512: isValid = try? self.isValid(SHA512.self, scheme, key)
        }
        guard isValid == true else { throw Self.failure(of: scheme) }
    }

    private static func failure(of scheme: Scheme) -> CertificateError {
        CertificateError(.badSignature, "\(scheme.rawValue) verification failure")
    }

    private func isValid<Function: HashFunction>(_: Function.Type, _ scheme: Scheme, _ key: X509PublicKey) throws
        -> Bool
    {
        let digest = Function.hash(data: self.signed)
        return switch (scheme, key.kind) {
        case (.ecdsa, .p256(let key)): key.isValidSignature(try .init(derRepresentation: self.value), for: digest)
        case (.ecdsa, .p384(let key)): key.isValidSignature(try .init(derRepresentation: self.value), for: digest)
        case (.ecdsa, .p521(let key)): key.isValidSignature(try .init(derRepresentation: self.value), for: digest)
        case (.rsa, .rsa), (.rsaPSS, .rsa):
            // "Unsafe" lets keys begin at 1024 bits, as they do in Go.
            try _RSA.Signing.PublicKey(unsafeDERRepresentation: key.der).isValidSignature(
                .init(rawRepresentation: self.value),
                for: digest,
                padding: scheme == .rsa ? .insecurePKCS1v1_5 : .PSS
            )
        default: false
        }
    }

    /// Reads RSASSA-PSS-params (RFC 4055 §3.1). As in Go, one hash must serve both purposes, and the salt must have its
    /// length.
    private static func hash(ofPSS parameters: ASN1Node?) throws -> Hash? {
        guard let parameters, parameters.tag == DERFields.Tag.sequence else { return nil }
        var fields = DERFields(of: parameters, named: "RSA-PSS parameters")
        var first = try fields.enter(DERFields.Tag.constructed(0))
        var second = try fields.enter(DERFields.Tag.constructed(1))
        var salt = try fields.enter(DERFields.Tag.constructed(2))
        var trailer = fields.isEmpty ? nil : try fields.enter(DERFields.Tag.constructed(3))
        var mask = try second.enter()
        guard try mask.objectID() == Self.mgf1, try trailer?.integer() ?? 1 == 1 else { return nil }
        let hashes = [try AlgorithmIdentifier(from: &first), try AlgorithmIdentifier(from: &mask)]
        guard hashes[0].id == hashes[1].id, hashes.allSatisfy({ $0.parameters == nil || $0.hasNullParameters }),
            let known = Self.pssHashes[hashes[0].id], try salt.integer() == known.bytes
        else { return nil }
        return known.hash
    }
}
