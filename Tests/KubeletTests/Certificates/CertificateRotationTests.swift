import Core
import Identity
import Linux
import Testing

@testable import Kubelet

/// When certificates are renewed, and how they are kept.
struct CertificateRotationTests {
    private static let epoch = Instant(nanosecondsSinceEpoch: 1_700_000_000_000_000_000)

    private func pair(_ profile: CertificateProfile) throws -> KeyPair {
        try CertificateAuthority(commonName: "test", now: Self.epoch).issue(profile, now: Self.epoch)
    }

    @Test func theDeadlineLiesInTheLastThirdOfALife() throws {
        var profile = CertificateProfile(commonName: "n", usages: [.client], validity: .seconds(1000))
        profile.backdate = .zero
        let certificate = try X509Certificate(pem: try self.pair(profile).certificatePEM)
        let deadlines = [0, 0.5, 1].map { CertificateRotation.deadline(of: certificate, random: $0) - Self.epoch }
        #expect(deadlines.map { Int(($0 / .seconds(1)).rounded()) } == [700, 805, 910])
    }

    @Test func otherNamesMakeAnotherCertificateNecessary() throws {
        var profile = CertificateProfile(commonName: "n", dnsNames: ["n"], ipAddresses: ["10.0.0.1"], usages: [.server])
        let certificate = try X509Certificate(pem: try self.pair(profile).certificatePEM)
        #expect(CertificateRotation.matches(certificate, profile))
        profile.ipAddresses = ["10.0.0.1", "10.0.0.2"]
        #expect(!CertificateRotation.matches(certificate, profile))
    }

    @Test func theNewestCertificateIsTheOneThatCounts() throws {
        try Scratch.with { scratch in
            let store = CertificateStore(directory: scratch, name: "kubelet-client")
            #expect(store.current() == nil)
            for (offset, name) in ["a", "b"].enumerated() {
                let pair = try self.pair(CertificateProfile(commonName: name, usages: [.client]))
                try store.put(pair, now: Self.epoch + .seconds(offset))
                let current = try #require(store.current())
                #expect(try X509Certificate(pem: current.certificatePEM).commonName == name)
                #expect(current.privateKeyPEM.contains(pair.privateKeyPEM))
            }
            let names = ["kubelet-client-2023-11-14-22-13-20.pem", "kubelet-client-2023-11-14-22-13-21.pem"]
            #expect(try Files.names(in: scratch) == names + ["kubelet-client-current.pem"])
            #expect(Files.linkTarget(store.currentPath) == "\(scratch)/\(names[1])")
            // What cannot be read counts for nothing.
            let withoutEndOfKey = try Files.read("\(scratch)/\(names[1])").dropLast(60)
            for damaged in [Array("nonsense".utf8), Array(withoutEndOfKey)] {
                try Files.write(damaged, to: "\(scratch)/\(names[1])")
                #expect(store.current() == nil)
            }
        }
    }

    @Test func aRequestNamesItsHolder() throws {
        let profile = CertificateProfile(
            commonName: "system:node:n",
            organizations: ["system:nodes"],
            dnsNames: ["n"],
            ipAddresses: ["10.0.0.1"],
            usages: [.server]
        )
        let key = try CertificateRequest.makeKey()
        let request = try CertificateRequest(pem: try CertificateRequest.make(profile, privateKeyPEM: key))
        #expect(request.commonName == "system:node:n" && request.organizations == ["system:nodes"])
        #expect(request.dnsNames == ["n"] && request.ipAddresses == ["10.0.0.1"] && !request.hasOtherNames)
        let digest = try CertificateRequest.digest(profile, privateKeyPEM: key)
        #expect(try CertificateRequest.digest(profile, privateKeyPEM: key) == digest)
        let other = try CertificateRequest.makeKey()
        #expect(try CertificateRequest.digest(profile, privateKeyPEM: other) != digest)
    }
}
