internal import Core
internal import KubernetesAPI
internal import Transport

/// The request of an HTTP probe or hook.
struct HTTPProbeRequest: Sendable {
    var isSecure: Bool
    var host: String
    var port: Int
    var head: HTTPRequestHead

    /// Throws if the port cannot be resolved. `sender` goes into the default `User-Agent` header.
    init(_ action: CoreV1.HTTPGetAction, _ target: ProbeTarget, sender: String = "probe") throws(OperationError) {
        self.port = try target.port(action.port)
        self.isSecure = action.scheme == .https
        self.host = target.host(action.host)
        let path = action.path.hasPrefix("/") ? action.path : "/\(action.path)"
        self.head = HTTPRequestHead(method: "GET", path: path)
        let release = ProductVersion.kubernetes.dropFirst().split(separator: ".").prefix(2).joined(separator: ".")
        let defaults = ["user-agent": "kube-\(sender)/\(release)", "accept": "*/*"]
        for header in action.httpHeaders {
            let name = header.name.lowercased()
            // An empty value only removes a default.
            if header.value.isEmpty, name == "host" || defaults[name] != nil { continue }
            if name == "host" {
                self.head.authority = header.value
            } else {
                self.head.headers.append(header.name, header.value)
            }
        }
        let given = Set(action.httpHeaders.map { $0.name.lowercased() })
        for (name, value) in defaults.sorted(by: >) where !given.contains(name) {
            self.head.headers.append(name, value)
        }
    }

    /// Host and port as messages show them.
    var address: String { HTTPEndpoint.tcp(host: self.host, port: self.port).description }

    /// The whole address as messages show it.
    var url: String { "\(self.isSecure ? "https" : "http")://\(self.address)\(self.head.path)" }

    /// The request that an answer's `Location` asks for; nil when it leads to another host.
    func redirected(to location: String) -> HTTPProbeRequest? {
        let own = HTTPURL(isSecure: self.isSecure, host: self.host, port: self.port, path: self.head.path)
        guard let url = own.resolve(location), url.host == self.host else { return nil }
        var next = self
        next.isSecure = url.isSecure
        next.port = url.port
        next.head.path = url.path
        // A relative location keeps the probe's own `Host` header.
        if URLParts(location).hostAndPort != nil { next.head.authority = url.authority }
        return next
    }
}
