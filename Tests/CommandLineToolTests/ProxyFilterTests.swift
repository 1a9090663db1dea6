import Testing

@testable import ClientSession
@testable import CommandLineTool

struct ProxyFilterTests {
    @Test(arguments: [
        ("GET", "/api/v1/pods", "localhost:8001", true), ("GET", "/version", "[::1]", true),
        ("GET", "/healthz", "localhost", false), ("GET", "/api/v1/pods/a/exec", "localhost", false),
        ("DELETE", "/api", "localhost", false), ("GET", "/api", "localhost.example", false),
    ])
    func requestsAreJudged(method: String, path: String, authority: String, isAccepted: Bool) throws {
        let filter = try ProxyFilter(
            acceptPaths: "^/api,^/version",
            rejectPaths: "^/api/.*/pods/.*/exec",
            acceptHosts: #"^localhost$,^\[::1\]$"#,
            rejectMethods: "^$,DELETE"
        )
        #expect(filter.accepts(method: method, path: path, authority: authority) == isAccepted)
    }

    @Test(arguments: ["(", "localhost,"])
    func brokenExpressionsAreRefused(hosts: String) {
        #expect(throws: CommandError.self) {
            try ProxyFilter(acceptPaths: "", rejectPaths: "", acceptHosts: hosts, rejectMethods: "")
        }
    }
}
