internal import Core
internal import Identity
internal import KubernetesAPI
internal import KubernetesClient
internal import Logging
internal import Synchronization
internal import Transport
internal import Wire

/// Authentication and authorization for the kubelet's server. Both are delegated to the API server (TokenReview,
/// SubjectAccessReview), whose answers are cached for a while. State: `Mutex`.
final class KubeletAccess: Sendable {
    /// The decision on a request.
    enum Decision: Equatable, Sendable {
        case allowed
        /// The request is not authenticated.
        case unauthorized
        case forbidden(String)
        /// The access check itself failed.
        case failed(String)
    }

    private struct Question: Hashable {
        var user: AuthenticationV1.UserInfo
        var attributes: RequestAttributes
    }

    private struct State {
        var tokens = ReviewCache<String, AuthenticationV1.UserInfo>()
        var decisions = ReviewCache<Question, Bool>()
    }

    private static let anonymous = AuthenticationV1.UserInfo {
        $0.username = "system:anonymous"
        $0.groups = ["system:unauthenticated"]
    }
    /// The API server and `system:masters` need no review, which would only be another request to the API server.
    private static let trustedNames: Set<String> = ["kube-apiserver", "kube-apiserver-kubelet-client"]
    private static let trustedGroup = "system:masters"

    private let nodeName: String
    private let options: Kubelet.AccessOptions
    /// Nil without an API server, in which case no token is accepted.
    private let client: KubernetesClient?
    private let clock: any WallClock
    private let logger: Logger
    private let state = Mutex(State())

    init(
        nodeName: String,
        options: Kubelet.AccessOptions,
        client: KubernetesClient?,
        clock: any WallClock,
        logger: Logger
    ) {
        self.nodeName = nodeName
        self.options = options
        self.client = client
        self.clock = clock
        self.logger = logger
    }

    /// Decides on a request.
    func decide(_ request: HTTPServerRequest) async -> Decision {
        let attributes = RequestAttributes(method: request.head.method, path: request.head.path)
        if let user = self.certified(request.peer) {
            return Self.trustedNames.contains(user.username) ? .allowed : await self.decide(user, attributes)
        }
        guard let user = await self.user(of: request) else { return .unauthorized }
        return await self.decide(user, attributes)
    }

    // MARK: Who

    /// Returns the name of the node whose client certificate the request has; nil for any other client.
    func node(of request: HTTPServerRequest) -> String? {
        let prefix = "system:node:"
        guard let user = self.certified(request.peer), user.groups.contains("system:nodes"),
            user.username.hasPrefix(prefix)
        else { return nil }
        return String(user.username.dropFirst(prefix.count)).nonEmpty
    }

    private func user(of request: HTTPServerRequest) async -> AuthenticationV1.UserInfo? {
        if let header = request.head.headers.first("authorization"), let token = Self.token(header) {
            return await self.bearer(of: token)
        }
        return self.options.allowsAnonymous ? Self.anonymous : nil
    }

    private func certified(_ peer: PeerIdentity) -> AuthenticationV1.UserInfo? {
        // The TLS handshake has already verified the issuer.
        guard let der = peer.certificates.first, let certificate = try? PeerCertificate(der: der),
            certificate.isValid(at: self.clock.now()), certificate.allowsClient, !certificate.commonName.isEmpty
        else { return nil }
        return AuthenticationV1.UserInfo {
            $0.username = certificate.commonName
            $0.groups = certificate.organizations + ["system:authenticated"]
        }
    }

    private static func token(_ header: String) -> String? {
        let parts = header.split(separator: " ", maxSplits: 1)
        guard parts.count == 2, parts[0].lowercased() == "bearer" else { return nil }
        return String(parts[1])
    }

    private func bearer(of token: String) async -> AuthenticationV1.UserInfo? {
        guard self.options.reviewsTokens, let client = self.client else { return nil }
        let now = self.clock.steady()
        if let known = self.state.withLock({ $0.tokens.answer(to: token, at: now) }) { return known }
        do {
            let review = try await client.create(AuthenticationV1.TokenReview { $0.spec.token = token })
            // Refusals are not cached, because a token may just be too new for the API server's cache.
            guard review.status.authenticated else { return nil }
            let user = review.status.user
            let end = now + self.options.tokenLifetime
            self.state.withLock { $0.tokens.keep(user, to: token, until: end) }
            return user
        } catch {
            self.logger.error("TokenReview failed", metadata: [LogKey.error: "\(error)"])
            return nil
        }
    }

    // MARK: What

    private func decide(_ user: AuthenticationV1.UserInfo, _ attributes: RequestAttributes) async -> Decision {
        if self.options.authorization == .alwaysAllow || user.groups.contains(Self.trustedGroup) { return .allowed }
        let question = Question(user: user, attributes: attributes)
        let now = self.clock.steady()
        let name = "user=\(user.username), verb=\(attributes.verb), resource=nodes"
        let forbidden = Decision.forbidden("Forbidden (\(name), subresource(s)=[\(attributes.subresource)])\n")
        if let known = self.state.withLock({ $0.decisions.answer(to: question, at: now) }) {
            return known ? .allowed : forbidden
        }
        guard let client = self.client else { return forbidden }
        do {
            let isAllowed = try await client.create(self.review(user, attributes)).status.allowed
            let end = now + (isAllowed ? self.options.allowedLifetime : self.options.deniedLifetime)
            self.state.withLock { $0.decisions.keep(isAllowed, to: question, until: end) }
            return isAllowed ? .allowed : forbidden
        } catch {
            self.logger.error("SubjectAccessReview failed", metadata: [LogKey.error: "\(error)"])
            return .failed("Authorization error (\(name), subresource=\(attributes.subresource))")
        }
    }

    private func review(
        _ user: AuthenticationV1.UserInfo,
        _ attributes: RequestAttributes
    ) -> AuthorizationV1.SubjectAccessReview {
        AuthorizationV1.SubjectAccessReview {
            $0.spec.user = user.username
            $0.spec.uid = user.uid
            $0.spec.groups = user.groups
            $0.spec.extra = user.extra.mapValues { value in AuthorizationV1.ExtraValue { $0.items = value.items } }
            $0.spec.resourceAttributes = AuthorizationV1.ResourceAttributes {
                $0.verb = attributes.verb
                $0.version = "v1"
                $0.resource = "nodes"
                $0.subresource = attributes.subresource
                $0.name = self.nodeName
            }
        }
    }
}

extension KubeletAccess {
    /// A cache of review results with expiry times. When it is full, it is cleared, which only costs more reviews.
    struct ReviewCache<Key: Hashable & Sendable, Answer: Sendable>: Sendable {
        private static var entriesMax: Int { 4096 }

        private var entries: [Key: (answer: Answer, until: Instant)] = [:]

        func answer(to key: Key, at now: Instant) -> Answer? {
            guard let entry = self.entries[key], now < entry.until else { return nil }
            return entry.answer
        }

        mutating func keep(_ answer: Answer, to key: Key, until end: Instant) {
            if self.entries.count >= Self.entriesMax { self.entries = [:] }
            self.entries[key] = (answer, end)
        }
    }
}

/// The authorization attributes of a request to the kubelet: a verb on a subresource of the node.
struct RequestAttributes: Hashable, Sendable {
    var verb: String
    /// The node's subresource.
    var subresource: String

    /// Paths below `/stats`, `/metrics`, `/logs` and `/checkpoint` have their own subresources; all others are `proxy`.
    init(method: String, path: String) {
        self.verb =
            switch method {
            case "POST": "create"
            case "GET": "get"
            case "PUT": "update"
            case "PATCH": "patch"
            case "DELETE": "delete"
            default: ""
            }
        let first = path.prefix { $0 != "?" }.split(separator: "/", maxSplits: 1).first ?? ""
        self.subresource =
            switch first {
            case "stats", "metrics", "checkpoint": String(first)
            case "logs": "log"
            default: "proxy"
            }
    }
}
