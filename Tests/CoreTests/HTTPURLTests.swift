import Core
import Testing

struct HTTPURLTests {
    @Test(arguments: [
        ("https://a.example", "https://a.example:443/"), ("HTTP://a.example:/x?y#z", "http://a.example:80/x?y"),
        ("https://a.example?x=/@b", "https://a.example:443/?x=/@b"), ("https://a.example#@b", "https://a.example:443/"),
        ("https://localhost:1@b@a.example:2/", "https://a.example:2/"), ("http://[::1]:99/x", "http://[::1]:99/x"),
        ("http://[fe80::1%25eth0]", "http://[fe80::1%eth0]:80/"), ("http://a/\u{301}b c", "http://a:80/%CC%81b%20c"),
        ("https://localhost@\u{600}@a.example", "https://a.example:443/"),
    ])
    func validURLsAreRead(_ text: String, _ expected: String) {
        #expect(HTTPURL(text).map { $0.origin + $0.path } == expected)
    }

    @Test(arguments: [
        "", "a.example", "a.example:80", "ftp://a/", "https://", "https:a", "https://:443", "https://user@",
        "https://a:0", "https://a:65536", "https://a:+80", "https://a:99999999999999999999", "https://::1",
        "https://[::1",
        "https://[::1]x", "https://[a.example]", "https://[127.0.0.1]", "https://[fe80::1%eth0]", "https://a b",
        "https://a\\b", "https://a\u{0}", "https://a/\r\nb", "https://127.0.0.1\u{301}",
    ])
    func malformedURLsAreRefused(_ text: String) {
        #expect(HTTPURL(text) == nil)
    }

    @Test(arguments: [
        ("http://a:2380", 2380), ("https://[::]:0", 0), ("http://a", nil), ("http://[::1]", nil), ("http://a:1/", nil),
        ("http://a:1?", nil), ("http://user@a:1", nil),
    ])
    func anOriginHasAPortAndNothingElse(_ text: String, _ port: Int?) {
        #expect(HTTPURL(origin: text)?.port == port)
    }

    @Test(arguments: [
        ("/blob?y=1", "https://a:1/blob?y=1"), ("z", "https://a:1/v2/z"), ("?r", "https://a:1/v2/x?r"),
        ("", "https://a:1/v2/x?q=/"), ("//b/z", "https://b:443/z"), ("http://b/z#f", "http://b:80/z"),
        ("/in?next=http://b", "https://a:1/in?next=http://b"), ("ftp://b/", nil), ("/\n", nil),
    ])
    func referencesAreResolved(_ reference: String, _ expected: String?) {
        #expect(HTTPURL("https://a:1/v2/x?q=/")?.resolve(reference).map { $0.origin + $0.path } == expected)
    }

    @Test func partsAreKept() throws {
        let url = try #require(HTTPURL("https://user:secret@[::1]:99/a/b//?c/"))
        #expect(url.host == "::1" && url.authority == "[::1]:99" && url.pathPrefix == "/a/b")
        #expect(url.hasUserInfo && url.isLoopback)
    }
}
