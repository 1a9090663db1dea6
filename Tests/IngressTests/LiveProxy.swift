import Core
import Glibc
import Identity
import Linux
import Testing

@testable import Ingress

/// The real HAProxy under our driver, a second one as the pods behind it, and curl before it.
///
/// A pod answers with its name, the request's path and its `x-seen` fields, and with the fields `x-host`, `x-from`,
/// `x-names`, `x-real`, `x-url` and `x-version`. `GET /count` gives the sum of the sizes of the bodies that it has got,
/// and `/close` gets no answer.
struct LiveProxy {
    static let http = 18_080
    static let https = 18_443
    /// `tls` speaks TLS, and `silent` never answers.
    static let pods = ["a": 18_001, "b": 18_002, "c": 18_003, "tls": 18_004, "silent": 18_005, "failing": 18_006]

    let process: HAProxyProcess
    var scene: Scene
    var driver: HAProxyDriver
    /// The pods of Services other than those of their own names.
    var endpoints: [String: [String]] = [:]
    var podAddress = "127.0.0.1"

    static func run(_ body: (inout LiveProxy) async throws -> Void) async throws {
        let directory = "/tmp/martlet-ingress-\(UInt32.random(in: 0...UInt32.max))"
        let process = HAProxyProcess(directory: directory, cgroup: nil)
        let pods = HAProxyProcess(directory: directory + "-pods", cgroup: nil)
        var proxy = LiveProxy(
            process: process,
            scene: try Scene(),
            driver: .init(process: process, clock: SystemWallClock())
        )
        proxy.scene.settings.httpPort = Self.http
        proxy.scene.settings.httpsPort = Self.https
        do {
            let pair = try Scene.keyPair("pod")
            #expect(
                try await pods.install(
                    Self.podsText,
                    files: ["pod.pem": "\(pair.certificatePEM)\n\(pair.privateKeyPEM)\n"]
                ) == nil
            )
            try await pods.start()
            try await body(&proxy)
        } catch {
            Issue.record(error)
        }
        try await process.stop()
        try await pods.stop()
    }

    private static var podsText: String {
        let head =
            "global\n default-path config\n nbthread 1\n maxconn 100\n tune.bufsize 99000\n tune.http.maxhdr 300\n"
            + " httpclient.ssl.verify none\n"
        return head + "defaults\n mode http\n timeout tarpit 10m\n" + Self.pods.map(Self.frontend).joined()
    }

    private static func frontend(name: String, port: Int) -> String {
        let options = name == "tls" ? " ssl crt pod.pem alpn h2,http/1.1" : ""
        let answer = "http-request return status 200 content-type text/plain lf-string"
        return """
            frontend \(name)
              bind 127.0.0.1:\(port)\(options)
              bind ::1:\(port)\(options)
              \(["silent": "http-request tarpit", "failing": "http-request return status 503"][name] ?? "")
              option http-buffer-request
              option accept-invalid-http-request
              http-request set-var(txn.size) req.body_len
              http-request set-var(proc.\(name)) var(proc.\(name),0),add(txn.size)
              http-request reject if { path /close }
              \(answer) %[var(proc.\(name))] if { path /count }
              \(answer) "\(name) %[pathq] %[req.fhdr(x-seen,1)] %[req.fhdr(x-seen,2)]" \
                hdr x-url %[url] hdr x-names %[req.hdr_names] \
                hdr x-host %[req.fhdr(host)] hdr x-version %[req.ver] hdr x-real %[req.fhdr(x-real-ip)] \
                hdr x-from "%[req.fhdr(x-forwarded-for)] %[req.fhdr(x-forwarded-proto)] %[dst]"

            """
    }

    /// Translates the scene, and brings HAProxy to it.
    mutating func apply() async throws { try await self.apply(self.scene.translate().table) }

    mutating func apply(_ table: RoutingTable) async throws {
        let endpoints = self.endpoints
        let address = try #require(IPAddress(self.podAddress))
        try await self.driver.apply(table) { service in
            (endpoints[service.name] ?? [service.name]).map {
                EndpointGroup(port: Self.pods[$0] ?? Int($0) ?? 1, addresses: [address])
            }
        }
    }

    /// A self-signed certificate with an RSA key. Those of `Scene` have ECDSA keys.
    static func rsaKeyPair(_ name: String) throws -> KeyPair {
        let script = "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=\(name) -keyout /dev/stdout 2>/dev/null | cat"
        let output = try Child(path: "/bin/sh", arguments: ["-c", script]).run(silenceMilliseconds: 120_000).output
        let text = String(decoding: output, as: UTF8.self)
        let start = try #require(text.firstRange(of: "-----BEGIN CERTIFICATE")).lowerBound
        return KeyPair(certificatePEM: String(text[start...]), privateKeyPEM: String(text[..<start]))
    }

    /// The line that tells the newest worker's process from others.
    func worker() async throws -> Substring? {
        try await self.process.run(commands: ["show info"]).split(separator: "\n").first { $0.hasPrefix("Pid:") }
    }

    /// The body of a 200, else the status (`000` for no response); or curl's `--write-out`, if one is given.
    func get(_ url: String, _ options: String..., write: String? = nil) throws -> String {
        let all = [
            "-sk", "-m", "60", "--noproxy", "*", "--connect-to", ":80:127.0.0.1:\(Self.http)", "--connect-to",
            ":443:127.0.0.1:\(Self.https)",
        ]
        let output = try Child(
            path: "/usr/bin/curl",
            arguments: all + options + ["-w", "\n\(write ?? "%{http_code}")\n", url]
        )
        .run(silenceMilliseconds: 120_000).output
        let lines = String(decoding: output, as: UTF8.self).split(separator: "\n")
        guard write == nil, lines.last == "200" else { return String(lines.last ?? "") }
        return lines.filter { $0 != "200" }.flatMap { $0.split(separator: " ") }.joined(separator: " ")
    }

    /// The common name of the certificate that a host shows; empty for none.
    func certificate(of host: String) throws -> String {
        let arguments = [
            "-skv", "--stderr", "-", "--noproxy", "*", "--connect-to", "::127.0.0.1:\(Self.https)", "https://\(host)",
        ]
        let output = try Child(path: "/usr/bin/curl", arguments: arguments).run(silenceMilliseconds: 120_000).output
        let line = String(decoding: output, as: UTF8.self).split(whereSeparator: \.isNewline).first {
            $0.contains("subject:")
        }
        return String(line?.split(separator: "=").last ?? "")
    }
}
