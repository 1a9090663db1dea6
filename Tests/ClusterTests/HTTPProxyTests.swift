import Testing

/// A cluster behind tinyproxy. Only the proxy can resolve the names of the servers outside, and its log is the proof.
struct HTTPProxyTests {
    @Test(.isolatedMachine) func pullsLoginsAndWebhooksGoThroughTheProxy() throws {
        let output = try IsolatedMachine.run(ShellScript.text("HTTPProxy/through-tinyproxy"))
        func expect(_ section: String, has text: String) {
            #expect(output[section]?.contains(text) == true, "\(section): \(output[section] ?? "\(output)")")
        }
        expect("no proxy there", has: "proxyconnect tcp: dial tcp 127.0.0.1:9: connect: connection refused")
        expect("wrong password", has: "proxyconnect tcp: http://127.0.0.1:3128 answered CONNECT registry.test:5443")
        expect("socks", has: "HTTPS_PROXY names a SOCKS proxy")
        expect("exempt", has: "lookup registry.test")
        expect("by address", has: "198.51.100.1:5443/app:1 sha256:")
        expect("wrong name", has: "the certificate of other.test:5443 is not trusted")
        expect("TLS to the proxy", has: "/app:1 sha256:")
        expect("start", has: "Proxy for HTTPS: http://127.0.0.1:3128, except for the cluster itself (HTTPS_PROXY in")
        expect("pod", has: "condition met")
        expect("plain", has: "/app:1 sha256:")
        expect("login", has: "https://login.test:8443#ada")
        expect("webhook", has: "denied the request: not today")
        expect("own address", has: "denied the request: not today")
        expect("mctl", has: "kube-system")
        for request in [
            "CONNECT registry.test:5443", "GET http://front.test:8080/v2/app/manifests/1",
            "GET http://token.test:8080/token", "GET http://other.test:5000/v2/app/manifests/1",
            "CONNECT login.test:8443",
            "CONNECT keys.test:8443", "CONNECT hook.test:8443", "CONNECT api.test:6443",
        ] { expect("requests", has: request) }
        #expect(output["requests"]?.contains("192.0.2.1") == false)
        #expect(output["password shown"] == "")
    }
}
