import Core
import Foundation
import Identity
import Testing

@Suite struct CertificateVerifierTests {
    private static let now = Instant(nanosecondsSinceEpoch: 1_800_000_000_000_000_000)

    @Test func believesOnlyItsAuthoritiesAndOnlyInTime() throws {
        let own = try CertificateAuthority(commonName: "own", now: Self.now, validity: .seconds(100_000))
        let foreign = try CertificateAuthority(commonName: "own", now: Self.now, validity: .seconds(100_000))
        let verifier = try CertificateVerifier(clientAuthoritiesPEM: own.certificatePEM)
        #expect((try? verifier.verify([Self.client(of: own)], at: Self.now))?.commonName == "jane")
        #expect((try? verifier.verify([Self.client(of: foreign)], at: Self.now)) == nil)
        #expect((try? verifier.verify([Self.client(of: own)], at: Self.now + .seconds(5000))) == nil)
        #expect((try? verifier.verify([[1, 2, 3]], at: Self.now)) == nil)
    }

    @Test func whatWasBelievedIsStillHeldAgainstTheTime() throws {
        let authority = try CertificateAuthority(commonName: "own", now: Self.now, validity: .seconds(100_000))
        let verifier = try CertificateVerifier(clientAuthoritiesPEM: authority.certificatePEM)
        var der = try Self.client(of: authority)
        for _ in 0..<2 { #expect((try? verifier.verify([der], at: Self.now))?.commonName == "jane") }
        #expect((try? verifier.verify([der], at: Self.now + .seconds(3601))) == nil)
        #expect((try? verifier.verify([der], at: Self.now + .seconds(-7200))) == nil)
        // The last byte belongs to the signature.
        der[der.count - 1] ^= 1
        #expect((try? verifier.verify([der], at: Self.now)) == nil)
    }

    @Test func authoritiesVouchOnlyInTheirOwnTime() throws {
        let key = try CertificateAuthority(commonName: "own", now: Self.now, validity: .seconds(7200))
        let verifier = try CertificateVerifier(clientAuthoritiesPEM: key.certificatePEM)
        let der = try Self.client(of: key, validity: .seconds(100_000))
        #expect((try? verifier.verify([der], at: Self.now))?.commonName == "jane")
        #expect((try? verifier.verify([der], at: Self.now + .seconds(7201))) == nil)
    }

    @Test func noAuthorityIsNoAnswer() {
        #expect(throws: CertificateError.self) { try CertificateVerifier(clientAuthoritiesPEM: "") }
    }

    private static func client(
        of authority: CertificateAuthority,
        validity: Duration = .seconds(3600)
    ) throws -> [UInt8] {
        let profile = CertificateProfile(commonName: "jane", usages: [.client], validity: validity)
        let lines = try authority.issue(profile, now: Self.now).certificatePEM.split(separator: "\n")
        let base64 = lines.filter { !$0.hasPrefix("-----") }.joined()
        return [UInt8](try #require(Data(base64Encoded: base64)))
    }
}
