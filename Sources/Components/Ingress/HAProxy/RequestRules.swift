internal import Core

/// The rules of a frontend that come before routing: they check a request, find its client, and set `txn.host` and
/// `txn.path`. Every request pays for each of them, so a setting that is off adds none.
struct RequestRules {
    /// The file that lists the CIDRs of the trusted proxies.
    static let trustedFile = "trusted.list"
    /// The file that lists the clients of private ports.
    static let insidersFile = "insiders.list"
    /// The number of addresses at the end of `X-Forwarded-For` among which the client is sought.
    private static let hopsMax = 5
    /// The limit on a path that needs normalizing, during which it grows and must still fit into a buffer.
    private static let oddPathBytesMax = 32 << 10

    let port: RoutingTable.Port
    let settings: HAProxySettings

    /// The rules for the frontend at which the port's connections arrive.
    var connection: [String] {
        // The first rule must see the real peer, and not the one that a PROXY header names.
        let rejectRule = "tcp-request connection reject unless { src -f \(Self.insidersFile) } || { src_is_local }"
        let header = "tcp-request connection expect-proxy layer4 if { src -f \(Self.trustedFile) }"
        return (self.port.isPrivate == true ? [rejectRule] : []) + (self.settings.usesProxyProtocol ? [header] : [])
    }

    /// The rules for the port's HTTP frontend.
    var lines: [String] {
        let rules =
            Self.removals + self.forwarding + Self.checks + [
                "set-var(txn.host) req.fhdr(host),field(1,:),rtrim(.),lower"
            ]
            + Self.pathNormalization
        // The address is formatted once for a connection, and not twice for each request.
        let opening = ["option accept-invalid-http-request", "tcp-request session set-var-fmt(sess.client) %[src]"]
        return opening + (self.settings.logsAccess ? AccessLog.requestLines : [])
            + rules.map { "http-request \($0)" }
    }

    /// The condition that a request's target cannot disagree with its `Host`, which HTTP/2 takes from the target.
    private static let isPlainTarget = "{ url_beg / } || { fc_http_major 2 } || { url * }"

    private static let checks = [
        // The requests within a tunnel would pass no rule.
        "deny deny_status 405 if METH_CONNECT",
        // HAProxy admits raw bytes in a query only together with what these rules refuse again: a target that a backend
        // would take for another host or path than the routed one, and invalid versions and field names.
        "set-var(txn.authority) url,field(3,/?),lower unless \(Self.isPlainTarget)",
        "deny deny_status 400 unless \(Self.isPlainTarget) || { url -i -m reg '^https?://[^/?@#]+([/?]|$)' } "
            + "{ req.fhdr(host),lower,strcmp(txn.authority) eq 0 }",
        "deny deny_status 400 unless { req.ver 1.1 2.0 1.0 }",
        #"deny deny_status 400 if { req.hdr_names(:) -m reg '[^-\w:!#$%&\x27*+.^`|~]' }"#,
        // A backend could find another host or a path in it.
        #"deny deny_status 400 if { req.fhdr(host) -m reg '^(?!([-\w.]*|\[[\w:.]+\])(:\d*)?$)' }"#,
        // An endpoint may lead back here (RFC 8586).
        "return status 508 if { req.hdr_cnt(cdn-loop) gt 8 }", "add-header cdn-loop martlet",
    ]

    /// Removes the fields by which a client could mislead a backend.
    private static let removals = [
        // Many frameworks read an underscore or a dot in a name as a hyphen, and CGI reads `Proxy` as `HTTP_PROXY`.
        "del-header '^(forwarded|proxy|x.(forwarded.)?scheme|(?=.*[_.])x.(forwarded.+|real.ip))$' -m reg "
            + "if { req.hdr_names -m reg '[_.]|forwarded|proxy|scheme' }",
        // An upgrade to HTTP/2 would be a tunnel, and a proxy behind us removes the fields that `Connection` names.
        "del-header upgrade if { req.fhdr(upgrade) -i -m sub h2 }",
        "del-header connection unless { req.fhdr(upgrade) -m found }", "replace-header connection .* upgrade",
    ]

    /// Leaves one trustworthy value in each `X-Forwarded-*` field.
    private var forwarding: [String] {
        let scheme = self.port.isTLS ? "https" : "http"
        let number = self.port.publicNumber ?? self.port.number
        let source = self.settings.trustsForwardedHeaders ? "%[src]" : "%[var(sess.client)]"
        let client = ["set-header x-forwarded-for \(source)", "set-header x-real-ip \(source)"]
        let host = "set-header x-forwarded-host %[req.fhdr(host)]"
        guard self.settings.trustsForwardedHeaders else {
            return client + ["set-header x-forwarded-proto \(scheme)", "set-header x-forwarded-port \(number)", host]
        }
        let isTrusted = "{ var(txn.hops) -m found }"
        func sent(_ name: String) -> String { "req.hdr(x-forwarded-\(name),1)" }
        return Self.clientSearch + client + [
            "set-var(txn.scheme) \(sent("proto")),lower if \(isTrusted) { \(sent("proto")) -i http https }",
            "set-var(txn.port) int(80) if { var(txn.scheme) -m str http }",
            "set-var(txn.port) int(443) if { var(txn.scheme) -m str https }",
            "set-var(txn.port) \(sent("port")) if \(isTrusted) { \(sent("port")) -m reg '^[0-9]{1,5}$' }",
            "set-header x-forwarded-proto %[var(txn.scheme,\(scheme))]",
            "set-header x-forwarded-port %[var(txn.port,\(number))]",
            "\(host) unless \(isTrusted) { \(sent("host")) -m found }",
        ]
    }

    /// Sets `src` to the last address of `X-Forwarded-For` that is not a trusted proxy's. The client may have written
    /// all that stands before it. `txn.hops` counts the trusted proxies.
    private static let clientSearch: [String] = {
        let start = [
            "set-var(txn.hops) int(1) if { src -f \(Self.trustedFile) }",
            // Commas between quotes do not separate values, so a client's quote would hide what a proxy has appended.
            #"deny deny_status 400 if { var(txn.hops) -m found } { req.fhdr(x-forwarded-for) -m sub '"' }"#,
        ]
        return start
            + (1...Self.hopsMax).flatMap { hop in
                let address = "req.hdr_ip(x-forwarded-for,-\(hop))"
                let isNext = "if { var(txn.hops) -m int \(hop) }"
                return [
                    "set-src \(address) \(isNext)",
                    "set-var(txn.hops) int(\(hop + 1)) \(isNext) { \(address) -f \(Self.trustedFile) }",
                ]
            }.dropLast()
    }()

    /// Sets `txn.path`, by which rules match, so that no other spelling of a path gets around the rule that guards it.
    ///
    /// The backend gets the path in the normal form of RFC 3986 §6.2.2. Repeated slashes are merged, and delimiters
    /// are decoded, for matching alone, as in nginx: some backends tell them apart. Most paths need none of this.
    private static let pathNormalization: [String] = {
        let dots = ["normalize-uri path-strip-dot", "normalize-uri path-strip-dotdot full"]
        // The query is put aside, or it would be decoded too. Without `strict`, HAProxy 2.6 takes a `percent-` step
        // that has a condition for `path-merge-slashes`.
        let sent = ["set-pathq %[path]", "normalize-uri percent-decode-unreserved strict"] + dots
        // All other escapes are encoded once more, and so survive the decoding.
        let delimiters = HAProxyText.pathDelimiters.utf8.map { Hexadecimal.encode([$0]) }.joined(separator: "|")
        let decoding = #"set-path %[path,regsub(\'%(?!\#(delimiters))\',%25,gi),url_dec]"#
        let matched =
            [decoding, "normalize-uri percent-to-uppercase strict"]
            + ["normalize-uri path-merge-slashes", "normalize-uri path-strip-dot"]
        let isOdd = " if { var(txn.query) -m found }"
        let invalid = "[^!-~]|#"
        return [
            "set-var(txn.query) pathq,regsub(^[^?]*,) if { path -m reg '/[/.]|%|\(invalid)' }",
            "deny deny_status 400\(isOdd) { path -m reg '\(invalid)' }",
            "return status 414\(isOdd) { path_len gt \(Self.oddPathBytesMax) }",
        ] + (sent + ["set-var(txn.sent) path"] + matched).map { $0 + isOdd }
            + [
                // Backends disagree on whether these dots lead to the parent, so no rule is safe for them.
                "deny deny_status 400\(isOdd) { path -m reg '/[.][.]([/;]|$)' }", "set-var(txn.path) path",
                "set-pathq %[var(txn.sent)]%[var(txn.query)]" + isOdd,
            ]
    }()
}
