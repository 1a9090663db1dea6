import Core
import Foundation
import Identity

/// A server of another API group, `wardle.example.com`, in a process of its own: Python's own HTTPS server, which takes
/// only clients that show a certificate of the front proxy's authority.
final class FlunderServer: Sendable {
    static let group = "wardle.example.com"
    static let path = "/apis/wardle.example.com/v1alpha1"
    static let flunders = path + "/namespaces/default/flunders"

    let port: Int
    /// Who has issued the server's certificate.
    let authority: CertificateAuthority
    /// The process ends when this is closed.
    private let life: Pipe

    private init(port: Int, authority: CertificateAuthority, life: Pipe) {
        self.port = port
        self.authority = authority
        self.life = life
    }

    /// Runs `body` with a server.
    /// - Parameters:
    ///   - proxyAuthority: by whom it knows who speaks for users.
    ///   - isAggregated: it tells all that it offers in one document.
    static func run(
        proxyAuthority: CertificateAuthority,
        isAggregated: Bool = false,
        _ body: (FlunderServer) async throws -> Void
    ) async throws {
        let now = SystemWallClock().now()
        let authority = try CertificateAuthority(commonName: "flunders", now: now)
        let pair = try authority.issue(
            CertificateProfile(commonName: "api", dnsNames: ["api.wardle.svc"], usages: [.server]),
            now: now
        )
        let folder = FileManager.default.temporaryDirectory.appending(path: "flunders-\(UUID().uuidString)")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        for (name, text) in [
            ("server.pem", pair.certificatePEM + "\n" + pair.privateKeyPEM),
            ("proxy.pem", proxyAuthority.certificatePEM),
        ] {
            try Data(text.utf8).write(to: folder.appending(path: name))
        }
        let server = try await Self.start(folder.path, isAggregated, authority)
        defer { try? server.life.fileHandleForWriting.close() }
        try await body(server)
    }

    private static func start(
        _ folder: String,
        _ isAggregated: Bool,
        _ authority: CertificateAuthority
    ) async throws -> FlunderServer {
        try await withCheckedThrowingContinuation { continuation in
            Thread.detachNewThread {
                do {
                    let process = Process()
                    process.executableURL = URL(filePath: "/usr/bin/env")
                    process.arguments = ["python3", "-c", Self.program, folder, isAggregated ? "aggregated" : "legacy"]
                    let output = Pipe()
                    let life = Pipe()
                    process.standardOutput = output
                    process.standardInput = life
                    try process.run()
                    var text = ""
                    while !text.contains("\n") {
                        let data = output.fileHandleForReading.availableData
                        if data.isEmpty { break }
                        text += String(decoding: data, as: UTF8.self)
                    }
                    guard let port = Int(text.trimmingCharacters(in: .whitespacesAndNewlines)) else {
                        throw TestFailure("the server of flunders did not start: \(text)")
                    }
                    continuation.resume(returning: FlunderServer(port: port, authority: authority, life: life))
                } catch {
                    continuation.resume(throwing: error)
                }
            }
        }
    }

    private static let program = #"""
        import http.server, json, os, socketserver, ssl, sys, threading

        folder, style = sys.argv[1], sys.argv[2]
        GROUP = "/apis/wardle.example.com"
        KIND = {"group": "wardle.example.com", "version": "v1alpha1", "kind": "Flunder"}
        RESOURCES = {"kind": "APIResourceList", "apiVersion": "v1", "groupVersion": "wardle.example.com/v1alpha1",
            "resources": [
                {"name": "flunders", "singularName": "flunder", "namespaced": True, "kind": "Flunder",
                 "shortNames": ["fl"], "verbs": ["create", "delete", "get", "list", "watch"]},
                {"name": "flunders/status", "singularName": "", "namespaced": True, "kind": "Flunder",
                 "verbs": ["get"]}]}
        AGGREGATED = {"kind": "APIGroupDiscoveryList", "apiVersion": "apidiscovery.k8s.io/v2", "metadata": {},
            "items": [{"metadata": {"name": "wardle.example.com"}, "versions": [{"version": "v1alpha1",
                "freshness": "Current", "resources": [{"resource": "flunders", "responseKind": KIND,
                "scope": "Namespaced", "singularResource": "flunder", "verbs": ["get", "list"],
                "shortNames": ["fl"], "categories": ["all"]}]}]}]}
        DOCUMENT = {"openapi": "3.0.0", "info": {"title": "Flunders", "version": "v0"}, "paths": {
            GROUP + "/v1alpha1/namespaces/{namespace}/flunders": {"get": {"responses": {},
                "x-kubernetes-action": "list", "x-kubernetes-group-version-kind": KIND}}}, "components": {"schemas": {
            "com.example.wardle.v1alpha1.Flunder": {"type": "object", "description": "A thing that flunders.",
                "properties": {"spec": {"type": "object", "description": "How it is to flunder."}},
                "x-kubernetes-group-version-kind": [KIND]}}}}
        META = "io.k8s.apimachinery.pkg.apis.meta.v1."
        DOCUMENT2 = {"swagger": "2.0", "info": {"title": "Flunders", "version": "v0"}, "paths": {
            "/version/": {"get": {"responses": {}}},
            GROUP + "/v1alpha1/namespaces/{namespace}/flunders/{name}": {"get": {"responses": {"200": {"schema": {
                "$ref": "#/definitions/com.example.wardle.v1alpha1.Flunder"}}}, "x-kubernetes-action": "get",
                "x-kubernetes-group-version-kind": KIND}}},
            "definitions": {"com.example.wardle.v1alpha1.Flunder": {"type": "object",
                "description": "A thing that flunders.", "properties": {
                    "apiVersion": {"type": "string"}, "kind": {"type": "string"},
                    "metadata": {"$ref": "#/definitions/" + META + "ObjectMeta"},
                    "spec": {"type": "object", "description": "How it is to flunder."}},
                "x-kubernetes-group-version-kind": [KIND]},
            META + "ObjectMeta": {"type": "object", "description": "In other words.", "properties": {
                "name": {"type": "string"}}}, "com.example.Unused": {"type": "string"}}}
        lock, flunders, version = threading.Condition(), {}, 0

        def listed():
            return {"kind": "FlunderList", "apiVersion": "wardle.example.com/v1alpha1",
                "metadata": {"resourceVersion": str(version)}, "items": list(flunders.values())}

        class Handler(http.server.BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"
            def log_message(self, *arguments): pass
            def say(self, value, status=200, kind="application/json"):
                body = json.dumps(value).encode()
                self.send_response(status)
                self.send_header("Content-Type", kind)
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)
            def do_GET(self):
                path = self.path.split("?")[0]
                if self.headers.get("Upgrade"): return self.echo()
                if path == "/apis" and style == "aggregated":
                    form = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList"
                    return self.say(AGGREGATED, kind=form)
                if path == GROUP + "/v1alpha1": return self.say(RESOURCES)
                if path == "/openapi/v2": return self.say(DOCUMENT2)
                if path == "/openapi/v3":
                    return self.say({"paths": {"apis/wardle.example.com/v1alpha1": {
                        "serverRelativeURL": "/openapi/v3/apis/wardle.example.com/v1alpha1?hash=F1"}}})
                if path == "/openapi/v3/apis/wardle.example.com/v1alpha1": return self.say(DOCUMENT)
                if path.endswith("/moved"):
                    self.send_response(307)
                    self.send_header("Location", "https://elsewhere.invalid/")
                    self.send_header("Content-Length", "0")
                    return self.end_headers()
                if path.endswith("/headers"):
                    return self.say({"subject": str(self.connection.getpeercert()["subject"]), "path": self.path,
                        "headers": [[name.lower(), value] for name, value in self.headers.items()]})
                if path.endswith("/flunders"):
                    return self.watch() if "watch=" in self.path else self.say(listed())
                found = flunders.get(path.split("/")[-1])
                if found: return self.say(found)
                self.say({"kind": "Status", "apiVersion": "v1", "status": "Failure", "reason": "NotFound",
                    "message": "no such flunder", "code": 404}, 404)
            def body(self):
                if self.headers["Content-Length"]: return self.rfile.read(int(self.headers["Content-Length"]))
                body = b""
                while size := int(self.rfile.readline(), 16):
                    body += self.rfile.read(size)
                    self.rfile.readline()
                self.rfile.readline()
                return body
            def do_POST(self):
                global version
                value = json.loads(self.body())
                with lock:
                    version += 1
                    value["metadata"]["resourceVersion"] = str(version)
                    value["metadata"]["namespace"] = "default"
                    flunders[value["metadata"]["name"]] = value
                    lock.notify_all()
                self.say(value, 201)
            def watch(self):
                self.send_response(200)
                self.send_header("Content-Type", "application/json")
                self.send_header("Transfer-Encoding", "chunked")
                self.end_headers()
                told = set()
                with lock:
                    while len(told) < 2:
                        for name in sorted(set(flunders) - told):
                            line = json.dumps({"type": "ADDED", "object": flunders[name]}).encode() + b"\n"
                            self.wfile.write(b"%x\r\n%s\r\n" % (len(line), line))
                            told.add(name)
                        if len(told) < 2: lock.wait(20)
                self.wfile.write(b"0\r\n\r\n")
            def echo(self):
                self.send_response(101)
                self.send_header("Connection", "Upgrade")
                self.send_header("Upgrade", self.headers["Upgrade"])
                self.end_headers()
                while data := self.rfile.read1(100): self.wfile.write(data[::-1])
                self.close_connection = True

        class Server(socketserver.ThreadingMixIn, http.server.HTTPServer):
            daemon_threads = True

        server = Server(("127.0.0.1", 0), Handler)
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(folder + "/server.pem")
        context.load_verify_locations(folder + "/proxy.pem")
        context.verify_mode = ssl.CERT_REQUIRED
        server.socket = context.wrap_socket(server.socket, server_side=True)
        print(server.server_address[1], flush=True)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        sys.stdin.read()
        os._exit(0)
        """#
}
