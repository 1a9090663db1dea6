import Core
import Testing

@testable import Runtime

@Suite struct RegistryTests {
    @Test func challengesAreTakenApart() {
        let header = #"Bearer realm="https://auth.example/token?x=1",service="reg, istry",scope="repository:a/b:pull""#
        #expect(
            AuthenticationChallenge(header)
                == .bearer(realm: "https://auth.example/token?x=1", service: "reg, istry", scope: "repository:a/b:pull")
        )
        #expect(AuthenticationChallenge(#"Basic realm="x""#) == .basic)
        #expect(AuthenticationChallenge("Bearer service=x") == nil)
        #expect(AuthenticationChallenge("Digest x=y") == nil)
        #expect(AuthenticationChallenge("") == nil)
        #expect(AuthenticationChallenge("Bearer realm") == nil)
    }

    @Test func registriesAreCalledSecurelyUnlessLocal() {
        let hub = HTTPURL(registry: "docker.io", path: "/v2/")
        #expect(hub?.origin == "https://registry-1.docker.io:443")
        #expect(HTTPURL(registry: "localhost:5000", path: "/v2/")?.origin == "http://localhost:5000")
        #expect(HTTPURL(registry: "127.0.0.1", path: "/v2/")?.origin == "http://127.0.0.1:80")
        #expect(HTTPURL(registry: "registry.example:8443", path: "/v2/")?.origin == "https://registry.example:8443")
    }

    @Test(arguments: [
        ("127.images.test:5000", true), ("127.0.0.1.example", true), ("localhost.example", true), ("127.1", true),
        ("127.8.9.10:5000", false), ("[::1]:5000", false), ("[0:0:0:0:0:0:0:1]", false),
        ("localhost@registry.example", nil), ("127.0.0.1#.example", nil), ("127.0.0.1/.example", nil),
    ])
    func onlyLoopbackHostsAreCalledWithoutTLS(_ registry: String, _ isSecure: Bool?) {
        #expect(HTTPURL(registry: registry, path: "/v2/")?.isSecure == isSecure)
    }
}
