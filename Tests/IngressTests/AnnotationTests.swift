import Core
import Linux
import TestPaths
import Testing

@testable import Ingress

/// The verdicts on annotations. Their effects are tried with HAProxy, in `RoutingTests`.
struct AnnotationTests {
    private static func read(_ nginx: [String: String]) -> IngressAnnotations {
        let pairs = nginx.map { ("nginx.ingress.kubernetes.io/" + $0, $1) }
        return IngressAnnotations(Dictionary(uniqueKeysWithValues: pairs), namespace: "default")
    }

    @Test(arguments: [
        ["auth-type": "digest"], ["auth-type": "basic", "auth-secret": "other/users"], ["auth-secret": "users"],
        ["auth-url": "http://$http_x_server/"], ["auth-url": "http://127.0.0.1:10248"], ["auth-signin": "/login"],
        ["auth-tls-verify-client": "on"], ["auth-tls-secret": "ca", "auth-tls-match-cn": "("],
        ["proxy-ssl-verify": "on"],
        ["denylist-source-range": "everybody"], ["router.entrypoints": "internal"],
        ["router.middlewares": "default-redirect-https@kubernetescrd,default-login-redirect@kubernetescrd"],
        ["server-snippet": "location /x{deny all;}"], ["configuration-snippet": "return  '444';"],
        ["configuration-snippet": "if ($cookie_id = '') { return 302 /login; }"],
        ["configuration-snippet": "add_header a 'b"], ["configuration-snippet": "include login.conf;"],
        ["server-snippet": "location /metrics { return 301 /; }"], ["whitlist-source-range": "10.0.0.0/8"],
        ["whitelist-source-range": "10.0.0.0/8", "allowlist-source-range": "0.0.0.0/0"],
    ])
    func aGuardThatCannotBeCarriedOutClosesTheIngress(nginx: [String: String]) {
        let annotations = Self.read(nginx)
        #expect(annotations.isClosed && annotations.problems.first?.message.hasSuffix("all requests get 503") == true)
    }

    @Test(arguments: [
        ["proxy-body-size": "9223372036854775807g"], ["limit-rps": "-1"], ["ssl-redirect": "yes"], ["app-root": "app"],
        ["permanent-redirect": "https://$secret"], ["server-alias": "~^x"], ["custom-http-errors": "404"],
        ["configuration-snippet": "if ($a) { add_header X-Frame-Options deny; }"], ["unheard-of": ""],
    ])
    func anyOtherMistakeIsOnlyReported(nginx: [String: String]) {
        let annotations = Self.read(nginx)
        #expect(!annotations.isClosed && annotations.verdicts.map(\.outcome) == [.refused])
    }

    @Test(arguments: [
        "(", ")", "[", "[z-a]", "a**", "a{2,1}", #"(a)\1"#, "(?<=a)", "(*UTF)", "(?R)", "((a){99}){99}", #"\"#,
    ])
    func aPatternOutsideTheSubsetIsRefused(text: String) { #expect(RoutingPattern(rawValue: text) == nil) }

    @Test func onlyAmbiguousRepetitionsAreWarnedOf() {
        let texts = ["(a+)+", "(a|aa)*", "(.*a){9}", "(/[^/]+)*", "/a(/|$)(.*)", "(/.*)?"]
        #expect(texts.filter { RoutingPattern(rawValue: $0)?.isAmbiguous != false } == Array(texts.prefix(3)))
    }

    @Test func aRejectionNamesWhatIsMissing() throws {
        #expect(Self.read(["auth-secret": "users"]).verdicts.first?.reason.contains("needs a valid auth-type") == true)
        #expect(IngressAnnotations(["nginx.org/basic-auth-secret": "users"], namespace: "default").isClosed)
        var scene = try Scene()
        scene.secret("users", data: ["htpasswd": "a:{PLAIN}b"])
        try scene.serve("web.test", ["auth-type": "basic", "auth-secret": "users"])
        #expect(scene.translate().whole.problems.values.joined().first?.message.contains("has no key auth") == true)
    }

    @Test(arguments: ["other/a", "../a", "default/../other/a", "/a"])
    func onlySecretsOfTheOwnNamespaceCanBeNamed(name: String) {
        #expect(Self.read(["auth-type": "basic", "auth-secret": name]).isClosed)
        for key in ["auth-tls-secret", "proxy-ssl-secret"] { #expect(Self.read([key: name]).isClosed, "\(key)") }
    }

    @Test func theDetectionOfLoopsCannotBeSwitchedOff() {
        let snippet = "proxy_set_header CDN-Loop '';"
        let annotations = Self.read(["auth-url": "http://a.test", "auth-snippet": snippet, "server-snippet": snippet])
        #expect(annotations.access.external?.check.headers.contains { $0.name == "CDN-Loop" } == false)
        #expect(annotations.action.options.requestHeaders == nil)
        #expect(Self.read(["auth-url": "http://a.test", "auth-response-headers": "cdn_loop"]).isClosed)
    }

    @Test func slowHashesAreLeftOut() {
        let file = PasswordFile("a:$2y$13$x\nb:$6$rounds=999999$x$y\nc:clear\nd:$2y$10$x\n")
        #expect(file.users.map(\.name) == ["d"] && file.flaws == 3 && file.charge > 250_000)
    }

    @Test func theGuidesTableOfChartsIsTrue() throws {
        let path = Repository.path("Sources/Guide.docc/IngressCharts.md")
        let page = String(decoding: try Files.read(path), as: UTF8.self)
        let rows = page.split(separator: "\n").filter { $0.hasPrefix("| ") && $0.contains("`") }
        #expect(rows.count >= 30)
        for cells in rows.map({ $0.split(separator: "|") }) {
            var nginx: [String: String] = [:]
            var outcomes: [String: AnnotationVerdict.Outcome] = [:]
            for (cell, outcome) in zip(cells.dropFirst(), [AnnotationVerdict.Outcome.honoured, .harmless, .refused]) {
                for code in cell.split(separator: "`") where code.contains(": ") {
                    let name = String(code.prefix { $0 != ":" })
                    nginx[name] = String(code.dropFirst(name.count + 2))
                    outcomes[name] = outcome
                }
            }
            let annotations = Self.read(nginx)
            #expect(annotations.verdicts.map(\.outcome) == outcomes.keys.sorted().map { outcomes[$0] }, "\(cells[0])")
            #expect(annotations.isClosed == cells[3].contains("503"), "\(cells[0])")
        }
    }
}
