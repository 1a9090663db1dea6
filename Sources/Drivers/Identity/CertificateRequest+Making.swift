internal import Core
internal import Crypto
internal import SwiftASN1
internal import X509

extension CertificateRequest {
    /// Generates an ECDSA P-256 private key and returns it as PEM text.
    package static func makeKey() throws(IdentityError) -> String {
        do {
            return try Certificate.PrivateKey(P256.Signing.PrivateKey()).serializeAsPEM().pemString + "\n"
        } catch {
            throw IdentityError(.invalidKey, "generate a private key", cause: error)
        }
    }

    /// Returns a PEM CSR for a profile's subject and SANs, signed with the key. The CSR does not include the profile's
    /// usages or validity period.
    package static func make(_ profile: CertificateProfile, privateKeyPEM: String) throws(IdentityError) -> String {
        do {
            let names = try profile.generalNames
            var attributes = CertificateSigningRequest.Attributes()
            if !names.isEmpty {
                let extensions = try Certificate.Extensions { SubjectAlternativeNames(names) }
                attributes = try .init([.init(ExtensionRequest(extensions: extensions))])
            }
            return try CertificateSigningRequest(
                version: .v1,
                subject: try profile.subject,
                privateKey: Certificate.PrivateKey(pemEncoded: privateKeyPEM),
                attributes: attributes
            ).serializeAsPEM().pemString + "\n"
        } catch let error as IdentityError {
            throw error
        } catch {
            throw IdentityError(.invalidKey, "create a CSR for \(profile.commonName)", cause: error)
        }
    }

    /// Returns a digest of the key, subject and usages for naming a CSR. It is stable, so a client that asks again
    /// after a crash finds its earlier request.
    package static func digest(_ profile: CertificateProfile, privateKeyPEM: String) throws(IdentityError) -> String {
        do {
            let key = try Certificate.PrivateKey(pemEncoded: privateKeyPEM).publicKey.subjectPublicKeyInfoBytes
            var hash = SHA512()
            hash.update(data: key)
            let words = profile.organizations + [profile.commonName] + profile.usages.map(\.rawValue).sorted()
            for word in words { hash.update(data: Array("|\(word)".utf8)) }
            return Hexadecimal.encode(hash.finalize().prefix(32))
        } catch {
            throw IdentityError(.invalidKey, "name a CSR for \(profile.commonName)", cause: error)
        }
    }
}
