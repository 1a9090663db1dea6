import Identity
import Testing

@testable import Ingress

struct KeyPairChecksTests {
    /// A pair that passed here and that HAProxy then refused would keep its hosts from Ingresses with a good one.
    @Test func aKeyWithHeadersIsAFlaw() throws {
        var pair = try Scene.keyPair("web")
        var checks = KeyPairChecks()
        #expect(checks.flaw(of: pair) == nil)
        pair.privateKeyPEM.replace("KEY-----\n", with: "KEY-----\nComment: web\n\n", maxReplacements: 1)
        #expect(checks.flaw(of: pair)?.hasPrefix("tls.key holds no private key") == true)
    }
}
