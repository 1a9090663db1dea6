internal import Core

/// The annotations that say which clients get through, and which backends are trusted.
struct AccessAnnotations {
    /// The annotation `auth-url` with those that belong to it.
    struct External {
        /// The server. Its host is empty for `$host`.
        var url: HTTPURL
        var field: String
        /// The guard, without its Service.
        var check = RoutingGuard.ExternalAuthentication()
        /// The ConfigMap with further header fields.
        var headers: AnnotationValue.Reference?
    }

    private(set) var allowedSources: [String]?
    private(set) var deniedSources: [String]?
    private(set) var satisfiesAny = false
    private(set) var basic: (secret: AnnotationValue.Reference, isMap: Bool, realm: String)?
    private(set) var external: External?
    /// The Secret with the clients' CA, and the guard without it.
    private(set) var clients: (secret: AnnotationValue.Reference, check: RoutingGuard.ClientCertificate)?
    private(set) var backend: (secret: AnnotationValue.Reference, isVerified: Bool)?
    private(set) var backendName: String?

    init() {}

    init(_ reader: AnnotationReader, namespace: String) {
        reader.read("whitelist-source-range") { value in
            // After a mistake, only the valid CIDRs are let in.
            self.allowedSources = (try? value.items())?.flatMap { (try? $0.sources()) ?? [] } ?? []
            _ = try value.sources()
        }
        self.deniedSources = reader.read("denylist-source-range") { try $0.sources() }
        self.satisfiesAny = reader.read("satisfy") { try $0.choice("all", "any") } == "any"
        reader.read("auth-type") { value in
            _ = try value.choice("basic")
            let isMap = reader.read("auth-secret-type") { try $0.choice("auth-file", "auth-map") } == "auth-map"
            let realm = reader.read("auth-realm") { try $0.line() } ?? ""
            self.basic = reader.read("auth-secret") { (try $0.reference(in: namespace), isMap, realm) }
            if self.basic == nil { throw value.invalid("needs a valid auth-secret") }
        }
        self.external = reader.read("auth-url", Self.external)
        self.readSubrequest(reader, namespace: namespace)
        self.readClients(reader, namespace: namespace)
        self.backend = reader.read("proxy-ssl-secret") { (try $0.reference(in: namespace), false) }
        self.backendName = reader.read("proxy-ssl-name") { try $0.name() }
        reader.read("proxy-ssl-verify") { value in
            guard try value.flag() else { return }
            guard self.backend != nil else { throw value.invalid("needs a valid proxy-ssl-secret") }
            self.backend?.isVerified = true
        }
    }

    private static func external(_ value: AnnotationValue) throws -> External {
        // The request's own host is the only variable that may choose the server.
        let own = ["://$host", "://$http_host", "://$best_http_host"].first { variable in
            let rest = value.text.drop { $0 != ":" }
            return rest.hasPrefix(variable + "/") || rest.hasPrefix(variable + ":")
        }
        let text = own.map { value.text.replacing($0, with: "://own", maxReplacements: 1) } ?? value.text
        guard var url = HTTPURL(text), !url.hasUserInfo, !url.isLoopback, url.host.utf8.count <= 253 else {
            throw value.invalid("must be an http or https URL of a Service, of another machine, or of $host")
        }
        let host = own == nil ? url.authority : "$host"
        url.host = own == nil ? url.host.lowercased() : ""
        var external = External(url: url, field: value.field)
        external.check.subject = value.key
        external.check.target = try RequestTemplate(url.path, at: value.field)
        let fields = [
            ("host", host), ("x-original-url", "$scheme://$http_host$request_uri"), ("x-original-uri", "$request_uri"),
            ("x-original-method", "$request_method"), ("x-auth-request-redirect", "$request_uri"),
            ("x-sent-from", "nginx-ingress-controller"), ("x-scheme", "$scheme"),
            // Services that are made for other proxies read these, so a client must not choose them.
            ("x-forwarded-uri", "$request_uri"), ("x-forwarded-method", "$request_method"),
        ]
        external.check.headers = try fields.map { .init(name: $0, value: try RequestTemplate($1, at: value.field)) }
        return external
    }

    private mutating func readSubrequest(_ reader: AnnotationReader, namespace: String) {
        guard var check = self.external?.check else { return }
        reader.read("auth-method") {
            check.method = try $0.choice("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS")
        }
        reader.read("auth-response-headers") { value in
            check.copiedHeaders = try value.items(max: NginxSnippet.headersMax).map { try $0.name().lowercased() }
            guard !check.copiedHeaders.contains(where: NginxSnippet.isReserved) else {
                throw value.invalid("must not name a field that the proxy writes itself")
            }
        }
        reader.read("auth-request-redirect") {
            check.headers.append(.init(name: "x-auth-request-redirect", value: try $0.template()))
        }
        reader.read("auth-snippet") { value in
            let snippet = NginxSnippet(value)
            check.headers += snippet.requestHeaders
            if let problem = snippet.problem { throw problem }
        }
        let parameter = reader.read("auth-signin-redirect-param") { try $0.name() } ?? "rd"
        check.signIn = reader.read("auth-signin") { value in
            guard !["?", "&"].contains(where: { value.text.contains("\($0)\(parameter)=") }) else {
                return try value.template()
            }
            let back = "\(value.text.contains("?") ? "&" : "?")\(parameter)=$scheme://$http_host$escaped_request_uri"
            return try RequestTemplate(value.text + back, at: value.field)
        }
        check.alwaysSetsCookies = reader.flag("auth-always-set-cookie") ?? false
        self.external?.check = check
        self.external?.headers = reader.read("auth-proxy-set-headers") { try $0.reference(in: namespace) }
    }

    private mutating func readClients(_ reader: AnnotationReader, namespace: String) {
        let secret = reader.read("auth-tls-secret") { try $0.reference(in: namespace) }
        let word = reader.read("auth-tls-verify-client") { value in
            guard secret != nil || value.text == "off" else { throw value.invalid("needs a valid auth-tls-secret") }
            return try value.choice("on", "off", "optional", "optional_no_ca")
        }
        guard let mode = RoutingGuard.ClientCertificate.Mode(rawValue: word ?? "on") else {
            return reader.skip(["auth-tls-error-page", "auth-tls-pass-"], because: "auth-tls-verify-client is off")
        }
        guard let secret else { return }
        var check = RoutingGuard.ClientCertificate(authority: "", mode: mode)
        check.subject = reader.read("auth-tls-match-cn") { try RoutingPattern($0.text, at: $0.field) }
        check.errorPage = reader.read("auth-tls-error-page") { try $0.template() }
        check.isPassedOn = reader.flag("auth-tls-pass-certificate-to-upstream") ?? false
        self.clients = (secret, check)
    }
}
