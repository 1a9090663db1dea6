import Identity
import Testing

struct PodKeyTests {
    @Test(arguments: PodKey.Kind.allCases)
    func theRequestProvesTheKey(kind: PodKey.Kind) throws {
        let key = try PodKey(kind)
        #expect(PEMBlock.all(in: key.pem).map(\.label) == ["PRIVATE KEY"])
        #expect(key.pem.hasSuffix("-----\n"))
        let request = try X509Request(der: key.request)
        #expect(request.publicKey.rsaBits == [.rsa3072: 3072, .rsa4096: 4096][kind])
        let now = Instant(nanosecondsSinceEpoch: 1_800_000_000_000_000_000)
        let line = Base64.encode(key.request)
        let pem = "-----BEGIN CERTIFICATE REQUEST-----\n\(line)\n-----END CERTIFICATE REQUEST-----\n"
        let certificate = try CertificateAuthority(commonName: "signer", now: now)
            .sign(CertificateRequest(pem: pem), usages: [.client], now: now, validity: .seconds(3600))
        #expect(try X509Certificate(pem: certificate).belongs(toKeyPEM: key.pem))
    }
}
