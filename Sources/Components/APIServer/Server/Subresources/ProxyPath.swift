/// The path of a proxied request, as it was sent: the part that names the object, and the rest that is passed on.
struct ProxyPath: Hashable, Sendable {
    /// The path up to and including `proxy`.
    let prefix: String
    /// The rest of the path, which begins with a slash and includes the query.
    let rest: String
    /// True if nothing follows `proxy`, not even a slash.
    let isBare: Bool

    init(_ target: String) {
        let path = target.prefix { $0 != "?" }
        let query = String(target.dropFirst(path.count))
        let segments = path.split(separator: "/", omittingEmptySubsequences: false)
        // "", "api", "v1", "namespaces", namespace, resource, name, "proxy"; of nodes two fewer.
        let count = segments.count > 3 && segments[3] == "namespaces" ? 8 : 6
        self.prefix = segments.prefix(count).joined(separator: "/")
        let rest = segments.dropFirst(count).joined(separator: "/")
        self.isBare = segments.count <= count
        self.rest = "/" + rest + query
    }

    /// The redirect target for a request without the trailing slash, so that relative links work.
    var withSlash: String { self.prefix + self.rest }

    /// The whole path as it was sent, without the query.
    var whole: String { self.isBare ? self.prefix : self.prefix + self.rest.prefix { $0 != "?" } }

    /// Rewrites a link of the proxied server to go through the proxy: absolute paths, and URLs of that same server.
    /// - Parameter hosts: the host names by which links may refer to the server.
    func rewritten(_ link: String, hosts: [String]) -> String {
        if link.hasPrefix("/"), !link.hasPrefix("//") {
            // A page that knows of the proxy already includes the prefix.
            return link.hasPrefix(self.prefix) ? link : self.prefix + link
        }
        for start in hosts.flatMap({ ["http://" + $0, "https://" + $0] }) where link.hasPrefix(start) {
            let path = String(link.dropFirst(start.count))
            if path.isEmpty || path.hasPrefix("/") { return path.hasPrefix(self.prefix) ? path : self.prefix + path }
        }
        return link
    }
}
