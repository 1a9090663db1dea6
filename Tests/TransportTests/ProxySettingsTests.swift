import Core
import Testing

@testable import Transport

/// The choice of a proxy, which must be that of Go's `httpproxy` package.
struct ProxySettingsTests {
    private static func proxy(for url: String, _ variables: [String: String]) throws -> HTTPProxy? {
        try ProxySettings(environment: { variables[$0] }).proxy(for: try #require(HTTPURL(url)))
    }

    @Test(arguments: [
        ("", "localhost", true), ("", "127.8.0.1", true), ("", "[::1]:80", true), ("", "a.localhost", false),
        ("*", "a.test", true), ("x, *", "10.0.0.1", true), ("*:80", "a.test", false), ("a.test", "a.test", true),
        ("a.test", "b.a.test", true), ("a.test", "ba.test", false), (".a.test", "a.test", false),
        (".a.test", "b.a.test", true), ("*.a.test", "a.test", false), ("*.a.test", "c.b.a.test", true),
        (" x ,\tA.Test ,,", "a.TEST", true), ("a.test:443", "a.test", true), ("a.test:80", "a.test", false),
        ("a.test:", "a.test:8", true), (":443", "a.test", false), ("x a.test", "a.test", false),
        ("10.1.2.3/8", "10.9.9.9:5", true), ("10.0.0.0/8", "11.0.0.1", false), ("10.0.0.1", "10.0.0.1:5", true),
        ("10.0.0.1:5", "10.0.0.1:6", false), ("0.1", "10.0.0.1", false), ("10.*", "10.0.0.1", false),
        ("fd00::/8", "[fd00::1]", true), ("fd00:0::1", "[FD00::1]:5", true), ("[fd00::1]:5", "[fd00::1]:5", true),
        ("[fd00::1]:5", "[fd00::1]", false), ("[fd00::1]", "[fd00::1]", false), ("fd00::/8", "10.0.0.1", false),
    ]) func exemptions(list: String, host: String, isExempt: Bool) throws {
        let proxy = try Self.proxy(for: "https://\(host)/", ["HTTPS_PROXY": "p", "no_proxy": list])
        #expect((proxy == nil) == isExempt)
    }

    @Test func eachSchemeHasItsVariableInEitherCase() throws {
        #expect(try Self.proxy(for: "https://a.test", ["HTTP_PROXY": "p"]) == nil)
        #expect(try Self.proxy(for: "http://a.test", ["HTTPS_PROXY": "p"]) == nil)
        let both = ["HTTP_PROXY": "upper:1", "http_proxy": "lower", "HTTPS_PROXY": "", "https_proxy": "https://s/"]
        #expect(try Self.proxy(for: "http://a.test", both)?.description == "http://upper:1")
        #expect(try Self.proxy(for: "https://a.test", both)?.description == "https://s:443")
    }

    @Test func credentialsAreDecodedAndNeverShown() throws {
        let proxy = try HTTPProxy("ada:p%2Fw@d+@proxy:3128", from: "HTTP_PROXY")
        #expect(proxy.authorization == "Basic " + Base64.encode(Array("ada:p/w@d+".utf8)))
        #expect("\(proxy)" == "http://proxy:3128")
    }

    @Test(arguments: ["socks5://a:secret@p", "ftp://a:secret@p", "a:1/secret@p", "http://a:secret@p:x"])
    func anUnusableProxyIsAnErrorThatNamesItsVariable(text: String) throws {
        let error = #expect(throws: TransportError.self) { try Self.proxy(for: "http://a.test", ["http_proxy": text]) }
        #expect(error?.description.hasPrefix("proxyconnect tcp: HTTP_PROXY ") == true)
        #expect(error?.description.contains("secret") == false)
    }

    @Test func aNodesNameExemptsNoDomain() throws {
        var settings = ProxySettings(environment: { _ in nil }, fallback: ["HTTPS_PROXY": "p"])
        settings.exempt([".svc"], hosts: ["dev", "fd00::1"])
        for (host, isExempt) in [("dev", true), ("a.dev", false), ("a.b.svc", true), ("[fd00:0::1]", true)] {
            #expect(try (settings.proxy(for: #require(HTTPURL("https://" + host))) == nil) == isExempt, "\(host)")
        }
    }
}
