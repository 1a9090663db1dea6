/// A check without which a request must not reach its backend. The guards of an action apply in their order.
enum RoutingGuard: Hashable, Codable, Sendable {
    /// Redirects to this port unless the client has used HTTPS, here or at a trusted proxy.
    case https(port: Int)
    case clientCertificate(ClientCertificate)
    case denySources([String])
    /// HTTP basic authentication. `users` is a key of `RoutingTable.passwords`.
    case basic(realm: String, users: String)
    case external(ExternalAuthentication)
    /// The TLS settings towards a backend whose scheme is `https`.
    case backendTLS(BackendTLS)

    /// The check of a client's certificate, for which the host's `RoutingTable.Certificate` must ask.
    struct ClientCertificate: Hashable, Codable, Sendable {
        /// The clients that are let in, in the words of nginx's `ssl_verify_client`.
        enum Mode: String, Codable, Sendable {
            case valid = "on"
            case validOrAbsent = "optional"
            case any = "optional_no_ca"
        }

        /// The CA certificates, as a key of `RoutingTable.keyPairs`.
        var authority: String
        var mode = Mode.valid
        /// A pattern that must be found in the subject's distinguished name.
        var subject: RoutingPattern?
        var errorPage: RequestTemplate?
        var isPassedOn = false
    }

    /// A subrequest whose status decides, as with nginx's `auth_request`.
    struct ExternalAuthentication: Hashable, Codable, Sendable {
        /// The server to ask. Without one, all requests are refused.
        var service: ServiceBackend?
        /// The subject of events about the server, as `NAMESPACE/INGRESS/UID/ANNOTATION`.
        var subject = ""
        var method = "GET"
        var target = RequestTemplate(literal: "/")
        /// The changes to the client's header fields, for the subrequest only.
        var headers: [RequestTemplate.Header] = []
        /// The fields of a positive answer that the backend gets.
        var copiedHeaders: [String] = []
        /// The URL to which a 401 redirects.
        var signIn: RequestTemplate?
        /// True if the answer's cookies reach the client even with an error.
        var alwaysSetsCookies = false
    }

    /// The verification of a backend, and the certificate that it is shown.
    struct BackendTLS: Hashable, Codable, Sendable {
        /// The CAs that are trusted.
        enum Trust: Hashable, Codable, Sendable {
            case anybody
            case system
            /// A key of `RoutingTable.keyPairs`.
            case authority(String)
        }

        var trust: Trust
        /// The name that is sent as SNI, and that the backend's certificate must have.
        var serverName: String
        /// The client certificate, as a key of `RoutingTable.keyPairs`.
        var keyPair: String?
    }
}
