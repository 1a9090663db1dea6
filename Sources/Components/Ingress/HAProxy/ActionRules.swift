internal import Core
internal import Identity

/// The rules of a backend for its action's guards and options. An action without any has none.
struct ActionRules {
    /// Returns the internal socket and the backend by which a Lua action reaches a Service.
    typealias Subrequest = (RoutingAction) -> (address: String, backend: String)

    /// The rules that come before the action's filters, and so see the request as it was sent.
    var opening: [String] { self.samples.map { "http-request set-var(\($1)) \($0)" }.sorted() + self.early }
    /// The rules that come after the filters.
    var lines: [String] = []
    /// The TLS options of its servers, if a guard decides them.
    var serverOptions: String?
    /// The files that the rules need, by their names.
    var files: [String: String] = [:]
    /// Further sections that the rules need, by their first lines.
    var sections: [String: [String]] = [:]
    let options: RoutingOptions
    private var early: [String] = []
    /// The variables that keep properties of the request, by their sample expressions.
    private var samples: [String: String] = [:]

    /// The order is nginx's: redirects and preflights, then limits, then access, then changes.
    init(_ action: RoutingAction, secrets: TableSecrets, subrequest: Subrequest) {
        self.options = action.options
        guard action.guards != nil || action.storedOptions != nil else { return }
        for check in action.guards ?? [] { self.addConnectionGuard(check, secrets: secrets) }
        if let cors = self.options.cors { self.add(cors) }
        if let redirect = self.options.redirect { self.redirect(to: redirect.location, status: redirect.status) }
        if let limits = self.options.limits { self.add(limits) }
        if let size = self.options.bodyBytesMax {
            for rule in BodyLimit.rules(bytesMax: size) { self.request(rule) }
        }
        swap(&self.early, &self.lines)
        self.addAuthentication(of: action, secrets: secrets, subrequest: subrequest)
        if let rewrite = self.options.rewrite { self.add(rewrite) }
        self.addHeaders()
        guard case .service = action.target else { return }
        if let pages = self.options.errorPages { self.add(pages, subrequest: subrequest) }
        self.addBalancing(of: action)
    }

    /// The end of an affinity cookie, which tells the weighted actions of a rule apart; nil without affinity.
    static func affinityTag(of action: RoutingAction) -> String? {
        guard action.options.affinity != nil, case .service(let service) = action.target else { return nil }
        return "|" + HashName.sha256("\(service.namespace)/\(service.name)/\(service.port)").prefix(8)
    }

    mutating func request(_ rule: String) { self.lines.append("http-request " + rule) }

    mutating func response(_ rule: String) { self.lines.append("http-after-response " + rule) }

    /// Returns an expression for the value that a sample had when the request arrived.
    mutating func kept(_ sample: String) -> String {
        let name = self.samples[sample] ?? "txn.kept\(self.samples.count)"
        self.samples[sample] = name
        return "var(\(name))"
    }

    /// Returns the condition that the client has used HTTPS.
    mutating func isSecure() -> String { "{ \(self.kept(Self.sample(for: .scheme))) -m str https }" }

    /// Declares an ACL for some CIDRs.
    mutating func declare(_ name: String, sources: [String]) {
        self.lines += ["acl \(name) always_false"] + sources.compactMap { CIDR($0) }.map { "acl \(name) src \($0)" }
    }

    /// Returns a template as one word in HAProxy's log format.
    mutating func format(_ template: RequestTemplate) -> String {
        let words = template.parts.map { part in
            switch part {
            case .text(let text): HAProxyText.literal(text)
            case .capture(let number): #"\\\#(number)"#
            case .header(let name): "%[\(self.kept("req.fhdr(\(HAProxyText.name(name)))"))]"
            case .variable(let variable): "%[\(self.kept(Self.sample(for: variable)))]"
            }
        }
        return words.isEmpty ? HAProxyText.literal("") : words.joined()
    }

    /// Formats the replacement for a match. Backslashes are expanded in it, so a client must not supply any.
    private mutating func substitute(_ template: RequestTemplate) -> String {
        let supplied = template.parts.filter { part in
            switch part {
            case .variable, .header: true
            case .text, .capture: false
            }
        }
        if !supplied.isEmpty {
            self.request("set-var-fmt(txn.supplied) \(self.format(RequestTemplate(parts: supplied)))")
            self.request(#"deny deny_status 400 if { var(txn.supplied) -m reg '\x5c' }"#)
        }
        return self.format(template)
    }

    mutating func redirect(to location: RequestTemplate, status: Int, if condition: String = "TRUE") {
        self.request(
            "return status \(min(max(status, 300), 308)) hdr location \(self.format(location)) if \(condition)"
        )
    }

    /// Returns the action that describes a subrequest to `request.lua`.
    mutating func describeSubrequest(_ line: String, headers: [RequestTemplate.Header]) -> String {
        self.files[LuaScript.request.file] = LuaScript.request.text
        let fields = headers.map { #"\n\#(HAProxyText.name($0.name).lowercased()):\#(self.format($0.value))"# }
        return "set-var-fmt(txn.subrequest) " + line + fields.joined()
    }

    private static func sample(for variable: RequestTemplate.Variable) -> String {
        switch variable {
        case .host: "var(txn.host)"
        case .authority: "req.fhdr(host)"
        case .scheme: "req.fhdr(x-forwarded-proto)"
        case .port: "req.fhdr(x-forwarded-port)"
        case .uri: "var(txn.path)"
        case .args: "query"
        case .queryMark: "query,regsub(.+,?)"
        case .target: "pathq"
        case .escapedTarget: "pathq,url_enc"
        case .method: "method,concat()"
        case .client: "src"
        // Base64 can hide control characters.
        case .user: "http_auth_user,json(utf8s)"
        case .id: "uuid,regsub(-,,g)"
        }
    }

    private mutating func add(_ cors: RoutingOptions.CORS) {
        let origin = self.kept("req.fhdr(origin)")
        let isForAll = cors.origins.contains("*")
        let isConstant = isForAll && cors.followsNginx
        self.lines.append("acl cors " + (isConstant ? "always_true" : isForAll ? "\(origin) -m found" : "always_false"))
        for text in isForAll ? [] : cors.origins {
            let parts = text.prefix(300).split(separator: "*", maxSplits: 1, omittingEmptySubsequences: false)
            let pattern = parts.map { HAProxyText.pattern(matching: String($0)) }
                .joined(separator: cors.followsNginx ? "[a-z0-9-]{1,63}" : "[a-z0-9.-]{1,253}")
            self.lines.append("acl cors \(origin) -i -m reg '^\(pattern)$'")
        }
        func list(_ items: [String], asked: String? = nil) -> String? {
            if let asked, items.contains("*"), !cors.followsNginx {
                return self.format(.init(parts: [.header("access-control-request-" + asked)]))
            }
            return items.isEmpty ? nil : HAProxyText.literal(items.joined(separator: ", "))
        }
        let fields = [
            ("allow-origin", isConstant ? "*" : "%[\(origin)]"),
            ("allow-credentials", cors.allowsCredentials ? "true" : nil),
            ("allow-methods", list(cors.methods, asked: "method")),
            ("allow-headers", list(cors.headers, asked: "headers")), ("expose-headers", list(cors.exposedHeaders)),
            ("max-age", "\(cors.maxAgeSeconds)"),
        ]
        for case (let name, let value?) in fields {
            self.response("set-header access-control-\(name) \(value) if cors")
        }
        if !isConstant { self.response("add-header vary Origin") }
        let isPreflight = "{ \(origin) -m found } { req.fhdr(access-control-request-method) -m found }"
        self.request("return status 204 if METH_OPTIONS " + (cors.followsNginx ? "cors" : isPreflight))
    }

    /// Rates follow nginx's leaky bucket. The table keeps the time at which a client's bucket will be empty, modulo
    /// 2³², in units of a sixteenth of the interval between two requests.
    private mutating func add(_ limits: RoutingOptions.Limits) {
        self.sections["backend limits"] = ["stick-table type string len 64 size 100k expire 1h store conn_cur,gpt0"]
        self.declare("unlimited", sources: limits.exemptSources)
        let zone = HashName.sha256(limits.zone).prefix(16)
        let counters = [(limits.connections, 0), (limits.perSecond, 1000), (limits.perMinute, 60_000)]
        for (slot, (count, milliseconds)) in counters.enumerated()
        where (1...RoutingOptions.Limits.countMax).contains(count) {
            self.request("track-sc\(slot) src,concat(/\(slot)\(zone)) table limits if !unlimited")
            guard milliseconds > 0 else {
                self.request("deny deny_status 503 if { sc_conn_cur(\(slot)) gt \(count) }")
                continue
            }
            let burst = 16 * count * min(max(limits.burstFactor, 1), RoutingOptions.Limits.burstFactorMax)
            self.request("set-var(txn.now) date(0,ms),mul(\(16 * count)),div(\(milliseconds))")
            self.request("set-var(txn.level) sc_get_gpt0(\(slot)),sub(txn.now),and(\(UInt32.max))")
            self.request("set-var(txn.level) int(0) unless { var(txn.level) -m int le \(2 * burst + 16) }")
            self.request("deny deny_status 503 if { var(txn.level) -m int gt \(burst) }")
            self.request("sc-set-gpt0(\(slot)) var(txn.now),add(txn.level),add(16),and(\(UInt32.max))")
        }
    }

    /// The new target is built in a header field, because HAProxy can expand captures only in place.
    private mutating func add(_ rewrite: RoutingOptions.Rewrite) {
        let field = "x-martlet-rewrite"
        let query = self.kept("query")
        let pattern = PatternMaps.limited("^(?i:\(rewrite.pattern.expression))", steps: 2 * PatternMaps.stepsMax)
        self.request("set-header \(field) %[var(txn.path)]")
        self.request("replace-header \(field) '\(pattern)' \(self.substitute(rewrite.target))")
        self.request("set-var(txn.target) req.fhdr(\(field)),rtrim(?)")
        self.request("del-header \(field)")
        let text = rewrite.target.parts.map { if case .text(let text) = $0 { text } else { "$" } }.joined()
        // As in nginx, the client's query is appended unless the target ends with a question mark.
        if !text.hasSuffix("?") {
            let whole = "%[var(txn.target)]\(text.contains("?") ? "&" : "?")%[\(query)]"
            self.request("set-var-fmt(txn.target) \(whole) if { \(query) -m len 1: }")
        }
        let isURL = ["http://", "https://", "$://"].contains(where: text.hasPrefix)
        self.request(isURL ? "redirect location %[var(txn.target)]" : "set-pathq /%[var(txn.target),regsub(^/,)]")
    }

    private mutating func addHeaders() {
        if self.options.sendsNginxHeaders == true {
            let id = self.kept(Self.sample(for: .id))
            self.request("set-header x-request-id %[\(id)] unless { req.fhdr(x-request-id) -m found }")
            for name in ["x-scheme", "x-forwarded-scheme"] {
                self.request("set-header \(name) %[\(Self.sample(for: .scheme))]")
            }
        }
        for header in self.options.requestHeaders ?? [] {
            let name = HAProxyText.name(header.name)
            self.request("set-header \(name) \(self.format(header.value))")
            self.request("del-header \(name) if { req.fhdr(\(name)) -m len 0 }")
        }
        if let value = self.options.strictTransport {
            self.response("set-header strict-transport-security \(HAProxyText.literal(value)) if \(self.isSecure())")
        }
        for header in self.options.responseHeaders ?? [] {
            let name = HAProxyText.name(header.name)
            let condition = header.skipsErrors ? " if { status lt 400 }" : ""
            if !header.isAdded { self.response("del-header \(name)") }
            if !header.value.parts.isEmpty {
                self.response("add-header \(name) \(self.format(header.value))\(condition)")
            }
        }
        for replacement in self.options.replacements ?? [] {
            let old = HAProxyText.pattern(matching: String(replacement.old.prefix(TableBuilder.pathBytesMax)))
            let match =
                switch replacement.place {
                case .location: "location '^()\(old)(.*)'"
                case .cookiePath: "set-cookie '^(.*?; ?(?i:path)=)\(old)(.*)'"
                case .cookieDomain: "set-cookie '(?i)^(.*?; ?domain=)[.]?\(old)(;.*|$)'"
                }
            let new = self.substitute(replacement.new)
            self.lines.append(#"http-response replace-header \#(match) \\1\#(new)\\2"#)
        }
    }

    private mutating func add(_ pages: RoutingOptions.ErrorPages, subrequest: Subrequest) {
        let (address, backend) = subrequest(RoutingAction(target: .service(pages.service)))
        // If the Service leads back here, the frontend refuses the subrequest as a loop.
        let loop = RequestTemplate(literal: Array(repeating: "martlet", count: 9).joined(separator: ","))
        let headers = pages.headers + [.init(name: "cdn-loop", value: loop)]
        let description = self.describeSubrequest(#"GET\ /"#, headers: headers)
        func rules(status: String) -> [String] {
            [description + #"\nx-code:\#(status)"#, "lua.error_page \(address) \(backend)"]
        }
        self.lines += rules(status: "503").map { "http-request \($0) if { be_name,nbsrv eq 0 }" }
        guard !pages.statuses.isEmpty else { return }
        self.lines += pages.statuses.map { "acl intercepted status \($0.magnitude)" }
        self.lines += rules(status: "%[status]").map { "http-response \($0) if intercepted" }
    }

    private mutating func addBalancing(of action: RoutingAction) {
        if let time = self.options.connectMilliseconds { self.lines.append("timeout connect \(time)ms") }
        if let time = self.options.tunnelMilliseconds { self.lines.append("timeout tunnel \(time)ms") }
        if let key = self.options.hashKey {
            self.request("set-var-fmt(txn.key) \(self.format(key))")
            self.lines += ["balance hash var(txn.key)", "hash-type consistent"]
        }
        guard let affinity = self.options.affinity, let tag = Self.affinityTag(of: action) else { return }
        // A dynamic cookie is a hash of the endpoint's address, so all nodes agree on it. HAProxy ignores the tag.
        let name = HAProxyText.name(String(affinity.cookie.prefix(256)))
        self.lines += ["cookie \(name) insert indirect nocache dynamic", "dynamic-cookie-key \(tag)"]
        let attributes =
            [tag] + (affinity.maxAgeSeconds.map { ["Max-Age=\($0)"] } ?? []) + ["Path=\(affinity.path)", "HttpOnly"]
            + affinity.attributes
        let start = "replace-header set-cookie '^(\(HAProxyText.pattern(matching: name))="
        self.response(start + #"\w+); path=/$' \\1"# + HAProxyText.literal(attributes.joined(separator: "; ")))
        if !attributes.contains("Secure") { self.response(start + #".*)' \\1;\ Secure if \#(self.isSecure())"#) }
    }
}
