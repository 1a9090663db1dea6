internal import Core
internal import Transport

/// The headers that identify the user to an aggregated API server, which trusts them by this server's certificate.
enum RemoteUserHeaders {
    private static let extraPrefix = "x-remote-extra-"
    /// Headers stripped before proxying: credentials are for this server alone, and only it may assert the user's
    /// identity.
    private static let own: Set<String> = ["authorization", "x-remote-user", "x-remote-group", "x-remote-uid"]
    /// The other characters allowed in a header name (RFC 9110 §5.6.2), except the escape character.
    private static let symbols = "!#$&'*+^`|"
    private static let ownPrefixes = [Self.extraPrefix, "impersonate-"]

    /// Sets the user's headers, replacing any that the client sent.
    /// - Parameter proxy: this server's own front proxy settings, which name the headers that it trusts.
    static func set(_ user: User, in headers: inout HTTPHeaders, proxy: ProxyAuthentication?) {
        let names = proxy.map { $0.usernameHeaders + $0.uidHeaders + $0.groupHeaders } ?? []
        let unwanted = Self.own.union(names.map { $0.lowercased() })
        let prefixes = Self.ownPrefixes + (proxy?.extraHeaderPrefixes.map { $0.lowercased() } ?? [])
        headers.removeAll { name in unwanted.contains(name) || prefixes.contains(where: name.hasPrefix) }
        WebSocketToken.remove(from: &headers)
        headers.append("x-remote-user", user.name)
        if !user.uid.isEmpty { headers.append("x-remote-uid", user.uid) }
        for group in user.groups { headers.append("x-remote-group", group) }
        for (key, values) in user.extra.sorted(by: { $0.key < $1.key }) {
            let name = PercentEncoding.encode(key, keeping: Self.symbols)
            for value in values { headers.append(Self.extraPrefix + name, value) }
        }
    }
}
