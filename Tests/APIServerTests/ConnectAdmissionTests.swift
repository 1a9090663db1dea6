import APIServer
import Core
import Documents
import Identity
import Synchronization
import TestSupport
import Testing
import Transport

/// Admission of connections to pods, services and nodes.
struct ConnectAdmissionTests {
    private static let registrations = "/apis/admissionregistration.k8s.io/v1"
    private static let exec = "/api/v1/namespaces/default/pods/p/exec"

    private static func addPod(_ server: TestServer) async throws {
        try await server.make(
            "/api/v1/namespaces/default/pods",
            #"{"metadata":{"name":"p"},"spec":{"nodeName":"n","containers":[{"name":"c","image":"i"}]}}"#
        )
    }

    /// What the kubelet says that it was asked.
    private static func upgraded(
        _ server: TestServer,
        _ path: String,
        more: HTTPHeaders = [:]
    ) async throws -> TestResponse {
        let client = try server.adminClient(version: .http1)
        var headers: HTTPHeaders = ["connection": "Upgrade", "upgrade": "SPDY/3.1"]
        for (name, value) in more { headers.append(name, value) }
        let answer = try await TestServer.send(client, "POST", path, headers: headers)
        await client.shutdown()
        return answer
    }

    @Test func validatingWebhooksSeeWhatIsAsked() async throws {
        let authority = try CertificateAuthority(commonName: "hooks", now: SystemWallClock().now())
        let asked = Mutex<JSONValue?>(nil)
        try await WebhookServer.run(authority) { _, body in
            asked.withLock { $0 = body["request"] }
            let isShell = body["request"]?["object"]?["command"]?.array?.first == "sh"
            let status: JSONValue = ["message": "no shells", "code": 403]
            return WebhookServer.review(body, [("allowed", .bool(!isShell)), ("status", status)])
        } _: { url in
            try await TestServer.run { server in
                let body = WebhookServer.configuration(
                    url,
                    authority,
                    operation: "CONNECT",
                    resources: #""pods/exec","nodes/proxy""#
                )
                try await server.make(Self.registrations + "/validatingwebhookconfigurations", body)
                let query = "?command=sh&command=-c&container=c&stdin=true&stdout=1&tty=false"
                try await eventually { try await server.send("POST", Self.exec + query).status == 403 }
                let refused = try await server.send("POST", Self.exec + query)
                #expect(refused["message"] == #"admission webhook "a.example.com" denied the request: no shells"#)
                let request = asked.withLock { $0 }
                let kind: JSONValue = ["group": "", "version": "v1", "kind": "PodExecOptions"]
                #expect(request?["operation"] == "CONNECT")
                #expect(request?["kind"] == kind)
                #expect(request?["requestKind"] == kind)
                #expect(request?["resource"] == ["group": "", "version": "v1", "resource": "pods"])
                #expect(request?["subResource"] == "exec")
                #expect(request?["name"] == "p")
                #expect(request?["namespace"] == "default")
                let options = #"{"kind":"PodExecOptions","apiVersion":"v1","stdin":true,"stdout":true,"#
                #expect(request?["object"]?.text == options + #""container":"c","command":["sh","-c"]}"#)
                #expect(request?["oldObject"] == .null)
                #expect(request?["options"] == .null)
                // What is let through goes on: there is no such pod.
                #expect(try await server.send("POST", Self.exec + "?command=ls").status == 404)
                #expect(try await server.send("GET", "/api/v1/nodes/n/proxy/a/b?c=d").status == 404)
                // Metrics and the audit log have the status that the kubelet sent.
                try await eventually {
                    try await server.send("GET", "/metrics").text.split(separator: "\n")
                        .contains { $0.contains(#"code="404""#) && $0.contains(#"subresource="proxy""#) }
                }
                let proxied = asked.withLock { $0 }
                #expect(
                    proxied?["object"] == ["kind": "NodeProxyOptions", "apiVersion": "v1", "path": "/a/b"]
                )
                #expect(proxied?["name"] == "n")
            }
        }
    }

    @Test func mutatingWebhooksChangeWhatTheKubeletIsAsked() async throws {
        let authority = try CertificateAuthority(commonName: "hooks", now: SystemWallClock().now())
        let patch = #"[{"op":"replace","path":"/command/0","value":"safe"},{"op":"add","path":"/tty","value":true}]"#
        try await WebhookServer.run(authority) { _, body in
            let encoded = JSONValue.string(Base64.encode(Array(patch.utf8)))
            return WebhookServer.review(body, [("allowed", true), ("patchType", "JSONPatch"), ("patch", encoded)])
        } _: { url in
            try await FakeKubelet.run { server in
                try await Self.addPod(server)
                let path = Self.exec + "?command=a&command=b%20c&stdout=1"
                let plain = try await Self.upgraded(server, path)
                #expect(plain.text == "/exec/default/p/c?output=1&command=a&command=b%20c")
                try await server.make(
                    Self.registrations + "/mutatingwebhookconfigurations",
                    WebhookServer.configuration(url, authority, operation: "CONNECT", resources: #""pods/*""#)
                )
                var text = ""
                try await eventually {
                    text = try await Self.upgraded(server, path).text
                    return text != plain.text
                }
                #expect(text == "/exec/default/p/c?output=1&tty=1&command=safe&command=b%20c")
                let forward = "/api/v1/namespaces/default/pods/p/portforward?ports=80&ports=x"
                let broken = try await Self.upgraded(server, forward)
                #expect(broken.status == 400)
                #expect(
                    broken["message"] == #"cannot convert to []int32: strconv.ParseUint: parsing "x": invalid syntax"#
                )
            }
        }
    }

    @Test func kubeletsAreNotToldWhoAsks() async throws {
        try await FakeKubelet.run { server in
            try await Self.addPod(server)
            let who: HTTPHeaders = [
                "authorization": "Bearer secret", "impersonate-user": "jane", "impersonate-group": "system:masters",
                "impersonate-extra-scopes": "all", "impersonate-uid": "u",
            ]
            let answer = try await Self.upgraded(server, Self.exec + "?command=a", more: who)
            #expect(answer.text == "/exec/default/p/c?command=a")
        }
    }

    /// A client might repeat its request elsewhere, with its credentials.
    @Test func aKubeletsRedirectIsNeitherFollowedNorPassedOn() async throws {
        try await FakeKubelet.run { server in
            let pods = "/api/v1/namespaces/default/pods"
            let pod = #"{"metadata":{"name":"moved"},"spec":{"nodeName":"n","containers":[{"name":"c","image":"i"}]}}"#
            try await server.make(pods, pod)
            let stream = try await Self.upgraded(server, pods + "/moved/exec?command=a")
            #expect(stream.status == 502 && stream.headers.first("location") == nil)
            let log = try await server.send("GET", pods + "/moved/log")
            #expect(log.status == 500 && log.headers.first("location") == nil)
        }
    }

    /// Browsers have no other place for the token.
    @Test func webSocketsBringTheirToken() async throws {
        let tokens = try StaticTokens(csv: "sécret,jane,u1,system:masters\n")
        try await FakeKubelet.run({ $0.staticTokens = tokens }) { server in
            try await Self.addPod(server)
            func ask(_ protocols: String) async throws -> TestResponse {
                let tls = TLSClientConfiguration(trust: .authorities(pem: server.authority.certificatePEM))
                let client = try TestServer.client(server.port, tls, version: .http1)
                let headers: HTTPHeaders = [
                    "connection": "Upgrade", "upgrade": "websocket", "sec-websocket-version": "13",
                    "sec-websocket-key": "AAAAAAAAAAAAAAAAAAAAAA==", "sec-websocket-protocol": protocols,
                ]
                let answer = try await TestServer.send(client, "GET", Self.exec + "?command=a", headers: headers)
                await client.shutdown()
                return answer
            }
            let token = "base64url.bearer.authorization.k8s.io.c8OpY3JldA"
            let answer = try await ask("v5.channel.k8s.io, \(token)")
            #expect(answer.text == "/exec/default/p/c?command=a")
            for wrong in [token, "v5.channel.k8s.io,\(token),\(token)", "v5.channel.k8s.io,\(token)A"] {
                #expect(try await ask(wrong).status == 401)
            }
        }
    }

    @Test func policiesDecideOnConnections() async throws {
        try await TestServer.run { server in
            let policy = """
                {"metadata":{"name":"shells"},"spec":{"matchConstraints":{"resourceRules":[{"operations":["CONNECT"],
                "apiGroups":[""],"apiVersions":["v1"],"resources":["pods/exec"]}]},"validations":[{"expression":
                "request.operation == 'CONNECT' && object.command[0] != 'sh'","message":"no shells",
                "reason":"Forbidden"}]}}
                """
            try await server.make(Self.registrations + "/validatingadmissionpolicies", policy)
            try await server.make(
                Self.registrations + "/validatingadmissionpolicybindings",
                #"{"metadata":{"name":"all"},"spec":{"policyName":"shells","validationActions":["Deny"]}}"#
            )
            try await eventually { try await server.send("POST", Self.exec + "?command=sh").status == 403 }
            let refused = try await server.send("POST", Self.exec + "?command=sh")
            let cause = "ValidatingAdmissionPolicy 'shells' with binding 'all' denied request: no shells"
            #expect(refused["message"] == .string("pods \"p\" is forbidden: \(cause)"))
            #expect(try await server.send("POST", Self.exec + "?command=ls").status == 404)
        }
    }

    @Test(.needs(TestTools.kubectl))
    func kubectlTellsOfTheDenial() async throws {
        let authority = try CertificateAuthority(commonName: "hooks", now: SystemWallClock().now())
        try await WebhookServer.run(authority) { _, body in
            WebhookServer.review(body, [("allowed", false), ("status", ["message": "no shells", "code": 403])])
        } _: { url in
            try await FakeKubelet.run { server in
                try await Self.addPod(server)
                let body = WebhookServer.configuration(url, authority, operation: "CONNECT", resources: #""pods/exec""#)
                try await server.make(Self.registrations + "/validatingwebhookconfigurations", body)
                try await eventually { try await server.send("POST", Self.exec + "?command=sh").status == 403 }
                try await Kubectl.run(server) { kubectl in
                    let text = try await kubectl("exec p -- sh")
                    let denial = #"admission webhook "a.example.com" denied the request: no shells"#
                    #expect(text.contains(denial), "\(text)")
                }
            }
        }
    }
}
