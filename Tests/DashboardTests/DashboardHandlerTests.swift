import Core
import Documents
import Foundation
import KubernetesAPI
import KubernetesClient
import Logging
import NIOCore
import Synchronization
import Testing
import Transport

@testable import Dashboard

/// The guards of a local dashboard, seen from its port.
struct DashboardHandlerTests {
    /// A cluster that answers each request with its own path, twice, and the one code that leads to it.
    private final class Backend: DashboardBackend, APITransport {
        let paths = Mutex<[String]>([])

        /// True for an API server that accepts no token, behind a backend that cannot tell.
        let refuses: Bool

        init(refuses: Bool) { self.refuses = refuses }

        func client(for token: String) throws -> KubernetesClient {
            guard token == "code" || self.refuses else { throw StatusError.unauthorized() }
            return KubernetesClient(transport: self)
        }

        func run(_ tool: DashboardTool, _ arguments: [String], token: String) -> [UInt8] {
            Array(arguments.joined(separator: " ").utf8)
        }

        func send(_ request: APIRequest) -> APIResponse {
            self.paths.withLock { $0.append(request.path) }
            let body = APIBody(ByteBuffer(string: "\(request.path)\n\(request.path)"))
            return APIResponse(
                status: self.refuses ? 401 : request.path == "/api/gone" ? 410 : 200,
                contentType: "text/plain",
                body: body
            )
        }
    }

    private struct Browser {
        let client: HTTPClient
        let backend: Backend
        var headers = HTTPHeaders()
        var authority = "localhost:8002"

        func send(_ method: String, _ path: String, _ body: String? = nil) async throws -> (
            status: Int, headers: HTTPHeaders, text: String
        ) {
            var head = HTTPRequestHead(method: method, path: path, headers: self.headers)
            head.authority = self.authority
            let response = try await self.client.execute(head, body: body.map { ByteBuffer(string: $0) })
            return (response.status, response.headers, String(buffer: try await response.body.collect(upTo: 1 << 20)))
        }

        func signedIn() async throws -> Browser {
            var browser = self
            browser.headers = ["x-dashboard-key": "none"]
            let answer = try await browser.send("POST", "/session", #"{"token":"code"}"#)
            let cookie = try #require(answer.headers.first("set-cookie"))
            #expect(cookie.hasSuffix("; Path=/; HttpOnly; SameSite=Strict"))
            browser.headers = [
                "x-dashboard-key": try #require(try JSONParser.parse(answer.text)["key"]?.string),
                "cookie": "martlet-dashboard-8002=stale; " + cookie.prefix { $0 != ";" },
            ]
            return browser
        }
    }

    private static func run(isServed: Bool = false, _ body: (Browser) async throws -> Void) async throws {
        let backend = Backend(refuses: isServed)
        let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
        let site: DashboardHandler.Site = isServed ? .served(path: "/", login: nil) : .local { 8002 }
        let handler = DashboardHandler(site, backend: backend, context: "test")
        let server = try HTTPServer(addresses: [.tcp(host: "127.0.0.1", port: 0)], logger: logger, handler: handler)
        var options = HTTPClientOptions()
        options.version = .http1
        let client = try HTTPClient(
            endpoint: try #require(try await server.bind().first),
            tls: nil,
            options: options,
            logger: logger
        )
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await server.run() }
            try await body(Browser(client: client, backend: backend))
            await client.shutdown()
            group.cancelAll()
        }
    }

    @Test func theClusterIsReachedOnlyWithBothHalvesOfASession() async throws {
        try await Self.run { stranger in
            let user = try await stranger.signedIn()
            for missing in ["cookie", "x-dashboard-key"] {
                var half = user
                half.headers.remove(missing)
                for (method, path) in [
                    ("GET", "/k8s/api"), ("DELETE", "/k8s/api"), ("GET", "/why"), ("POST", "/undo"),
                    ("POST", "/streams"),
                    ("GET", "/terminal"),
                ] {
                    #expect(try await half.send(method, path).status == 401)
                }
            }
            var forger = stranger
            let seal = try SessionSeal(token: "guess")
            forger.headers = ["x-dashboard-key": seal.key, "cookie": "martlet-dashboard-8002=\(seal.cookie)"]
            #expect(try await forger.send("GET", "/k8s/api").status == 401)
            #expect(try await stranger.send("POST", "/session", #"{"token":"code"}"#).status == 403)
            #expect(stranger.backend.paths.withLock { $0 } == [])
            #expect(try await user.send("GET", "/k8s/api?a=b").text == "/api?a=b\n/api?a=b")
        }
    }

    @Test func nothingIsPassedOnForATokenThatTheAPIServerRefuses() async throws {
        try await Self.run(isServed: true) { stranger in
            var browser = stranger
            let seal = try SessionSeal(token: "guess")
            browser.headers = ["x-dashboard-key": seal.key, "cookie": "martlet-dashboard=\(seal.cookie)"]
            for path in ["/k8s/api/v1/pods", "/streams"] {
                #expect(try await browser.send("POST", path, #"[{"path":"/api/v1/pods"}]"#).status == 401)
            }
            #expect(browser.backend.paths.withLock { $0 } == ["/api", "/api"])
        }
    }

    @Test(arguments: ["example.org:8002", "127.0.0.1.example.org", "localhost.example.org"])
    func otherHostNamesAreRefused(authority: String) async throws {
        try await Self.run { stranger in
            var user = try await stranger.signedIn()
            user.authority = authority
            for path in ["/", "/k8s/api"] { #expect(try await user.send("GET", path).status == 403) }
        }
    }

    @Test func pagesAreConfinedAndTheFormSignsIn() async throws {
        try await Self.run { browser in
            let page = try await browser.send("GET", "/")
            #expect(
                page.headers.first("content-security-policy")?.hasPrefix("default-src 'none'; script-src 'self'")
                    == true
            )
            #expect(page.text.contains(#"<meta name="session-key" content="">"#))
            let opened = try await browser.send("POST", "/open", "token=code")
            #expect(opened.headers.first("set-cookie") != nil && !opened.text.contains(#""session-key" content="""#))
            let refused = try await browser.send("POST", "/open", "token=guess")
            #expect(
                refused.headers.first("set-cookie") == nil
                    && refused.text.contains(#""sign-in-error" content="Unauthorized""#)
            )
        }
    }

    /// Some builds have the modules and styles as they are written, and others have them joined.
    @Test func everyFileThatThePageLoadsIsServed() async throws {
        try await Self.run { browser in
            let reference = /(?:href=|src=|@import |url\(|import\(|^import |^import [^;]* from )["']([\w.\/-]+)["']/
                .anchorsMatchLineEndings()
            var waiting = ["/index.html"]
            var seen = Set(waiting)
            while let path = waiting.popLast() {
                let file = try await browser.send("GET", path)
                #expect(file.status == 200, "\(path)")
                let folder = URL(filePath: path).deletingLastPathComponent()
                let paths = file.text.matches(of: reference).map { folder.appending(path: $0.1).standardized.path }
                waiting += paths.filter { seen.insert($0).inserted }
            }
            #expect(seen.isSuperset(of: ["/main.js", "/styles/main.css", "/styles/chevron.svg"]))
        }
    }

    @Test func streamsShareOneResponse() async throws {
        try await Self.run { stranger in
            let answer = try await stranger.signedIn().send(
                "POST",
                "/streams",
                #"[{"path":"/api"},{"path":"/api/gone"}]"#
            )
            let lines = answer.text.split(separator: "\n").map { String($0.prefix(6)) }
            #expect(lines.filter { $0.hasPrefix("0") } == ["0 /api", "0 /api", "0! 200"])
            #expect(lines.filter { $0.hasPrefix("1") } == ["1! 410"])
        }
    }

    @Test func theObjectOfAnExplanationIsNeverAFlag() async throws {
        try await Self.run { stranger in
            let answer = try await stranger.signedIn().send("GET", "/why?namespace=a&object=--help")
            #expect(answer.text == "--output=json --no-probe --namespace=a -- --help")
        }
    }

    @Test func anUndoThatNamesNoRevisionChangesNothing() async throws {
        try await Self.run { stranger in
            let browser = try await stranger.signedIn()
            #expect(try await browser.send("POST", "/undo?object=cm/a").text == "--report --dry-run=server -- cm/a")
            let applied = try await browser.send("POST", "/undo?object=cm/a&revision=7")
            #expect(applied.text == "--report --revision=7 -- cm/a")
            #expect(try await browser.send("POST", "/undo?object=cm/a%00b&revision=7").status == 400)
        }
    }

    @Test(arguments: [
        "/api/v1/namespaces/a/pods/b/exec", "/api/v1/nodes/a/proxy/logs", "/api/../b", "api", "/api/a b",
        "/dashboard/icon.svg",
    ])
    func tunnelsAndMalformedPathsAreRefused(path: String) {
        #expect(throws: StatusError.self) { try APIRelay.request(path: path, accept: nil) }
    }

    @Test func linesAreWholeAndBounded() {
        var lines = IndexedLines(index: 7, lineBytesMax: 4)
        let output = ["a", "b\nc", "\n\n", "long", "e"].map { String(buffer: lines.receive(ByteBuffer(string: $0))) }
        #expect(output + [String(buffer: lines.finish())] == ["", "7 ab\n", "7 c\n7 \n", "7 long\n", "", "7 e\n"])
    }
}
