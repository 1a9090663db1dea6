/// The spec of routes. Each kind has a part of these fields.
extension GatewayAPI {
    struct RouteSpec: Codable {
        var parentRefs: [Reference]?
        var hostnames: [String]?
        var rules: [Rule]?
    }

    struct Rule: Codable {
        var matches: RouteSize.List<Match>?
        var filters: RouteSize.List<Filter>?
        var backendRefs: [Backend]?
        var timeouts: Timeouts?
        var retry: Retry?
        var sessionPersistence: SessionPersistence?
    }

    struct Match: Codable {
        var path: ValueMatch?
        var method: Method?
        var headers: [ValueMatch]?
        var queryParams: [ValueMatch]?
    }

    /// A match of the path, a header field or a query parameter.
    struct ValueMatch: Codable {
        var type: String?
        var name: String?
        var value: String?
    }

    /// The `method` of a match, which is a string in an HTTPRoute and an object in a GRPCRoute.
    struct Method: Codable {
        var http: String?
        var grpc: Call?

        init(from decoder: any Decoder) throws {
            self.http = try? String(from: decoder)
            self.grpc = self.http == nil ? try Call(from: decoder) : nil
        }

        func encode(to encoder: any Encoder) throws {
            try self.http?.encode(to: encoder)
            try self.grpc?.encode(to: encoder)
        }
    }

    struct Call: Codable {
        var type: String?
        var service: String?
        var method: String?
    }

    struct Backend: Codable {
        var group: String?
        var kind: String?
        var namespace: String?
        var name: String?
        var port: Int?
        var weight: Int?
        var filters: RouteSize.List<Filter>?

        var reference: Reference {
            Reference(group: self.group, kind: self.kind, namespace: self.namespace, name: self.name, port: self.port)
        }
    }

    struct Timeouts: Codable {
        var request: String?
        var backendRequest: String?
    }

    struct Retry: Codable {
        var codes: [Int]?
        var attempts: Int?
        var backoff: String?
    }

    struct SessionPersistence: Codable {
        var type: String?
        var sessionName: String?
        var absoluteTimeout: String?
        var idleTimeout: String?
        var cookieConfig: CookieConfig?
    }

    struct CookieConfig: Codable {
        var lifetimeType: String?
    }

    struct Filter: Codable {
        var type: String?
        var requestHeaderModifier: HeaderModifier?
        var responseHeaderModifier: HeaderModifier?
        var urlRewrite: Rewrite?
        var requestRedirect: Redirect?
        var requestMirror: RequestMirror?
        var cors: CORS?
    }

    struct HeaderModifier: Codable {
        var set: [Header]?
        var add: [Header]?
        var remove: [String]?
    }

    struct Header: Codable {
        var name: String?
        var value: String?
    }

    struct Rewrite: Codable {
        var hostname: String?
        var path: PathModifier?
    }

    struct Redirect: Codable {
        var scheme: String?
        var hostname: String?
        var port: Int?
        var path: PathModifier?
        var statusCode: Int?
    }

    struct PathModifier: Codable {
        var type: String?
        var replaceFullPath: String?
        var replacePrefixMatch: String?
    }

    struct RequestMirror: Codable {
        var backendRef: Reference?
        var percent: Int?
        var fraction: Fraction?
    }

    struct Fraction: Codable {
        var numerator: Int?
        var denominator: Int?
    }

    struct CORS: Codable {
        var allowOrigins: [String]?
        var allowMethods: [String]?
        var allowHeaders: [String]?
        var exposeHeaders: [String]?
        var allowCredentials: Bool?
        var maxAge: Int?
    }
}
