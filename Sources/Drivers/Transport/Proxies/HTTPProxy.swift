internal import Core

/// A forward proxy that is reached over HTTP or HTTPS.
package struct HTTPProxy: Hashable, Sendable {
    let url: HTTPURL
    /// The value of `Proxy-Authorization`; nil if the URL has no credentials.
    let authorization: String?

    /// Parses a proxy's URL. As in Go, one without a scheme is taken to be `http://`.
    /// - Parameter source: the variable or field that holds the text. Errors name it and not the text, which may
    ///   contain a password.
    package init(_ text: String, from source: String) throws(TransportError) {
        let text = text.contains("://") ? text : "http://" + text
        let parts = URLParts(text)
        if let scheme = parts.scheme, scheme.hasPrefix("socks") {
            throw TransportError(proxy: "\(source) names a SOCKS proxy, which is not supported: use an HTTP proxy")
        }
        // An @ after the host means that a part of the password would be taken for the host.
        let rest = parts.path + (parts.query ?? "") + (parts.fragment ?? "")
        guard let url = HTTPURL(text), !rest.contains("@") else {
            let form = "http://USER:PASSWORD@HOST:PORT, with special characters of the password escaped, as %2F for /"
            throw TransportError(proxy: "\(source) is not a proxy's URL: write \(form)")
        }
        self.url = HTTPURL(isSecure: url.isSecure, host: url.host, port: url.port, path: "/")
        self.authorization = parts.userInfo.map { info in
            let pair = PercentEncoding.decode(info[...]) + (info.contains(":") ? "" : ":")
            return "Basic " + Base64.encode(Array(pair.utf8))
        }
    }
}

extension HTTPProxy: CustomStringConvertible {
    /// The proxy's URL without its credentials.
    package var description: String { self.url.origin }
}
