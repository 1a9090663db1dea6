internal import Core

extension HTTPURL {
    /// The URL of a path on a registry. A loopback registry is called with plain HTTP, and every other one with TLS.
    /// - Parameter registry: the host and optional port from an image name; anything else gives nil.
    init?(registry: String, path: String) {
        let authority = registry == "docker.io" ? "registry-1.docker.io" : registry
        let text = "https://" + authority
        guard URLParts(text).hostAndPort == authority, let url = HTTPURL(text) else { return nil }
        self.init(isSecure: !url.isLoopback, host: url.host, port: url.explicitPort, path: path)
    }
}
