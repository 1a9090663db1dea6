package import Core
internal import Identity
package import KubernetesAPI
package import KubernetesClient
package import Logging
internal import Synchronization
package import Transport
internal import Wire

/// Delegated authentication and authorization for a component's own server: it asks the API server (TokenReview,
/// SubjectAccessReview), and caches the answers for a while. State: `Mutex`.
package final class AccessReviewer: Sendable {
    /// The cache TTLs, by default those of kube-scheduler and kube-controller-manager.
    package struct Lifetimes: Sendable {
        package var token = Duration.seconds(10)
        package var allowed = Duration.seconds(10)
        package var denied = Duration.seconds(10)

        package init() {}
    }

    /// An action that needs authorization.
    package enum Action: Hashable, Sendable {
        /// A verb on a subresource of a Node.
        case node(name: String, subresource: String, verb: String)
        /// A verb on a non-resource URL.
        case path(String, verb: String)
    }

    private struct Question: Hashable {
        var user: AuthenticationV1.UserInfo
        var action: Action
    }

    private struct State {
        var tokens = ReviewCache<TextKey, AuthenticationV1.UserInfo>()
        var decisions = ReviewCache<Question, Bool>()
    }

    /// The user of a request without credentials.
    package static let anonymous = AuthenticationV1.UserInfo {
        $0.username = "system:anonymous"
        $0.groups = ["system:unauthenticated"]
    }

    private let client: KubernetesClient?
    private let lifetimes: Lifetimes
    private let clock: any WallClock
    private let logger: Logger
    private let state = Mutex(State())

    /// - Parameter client: nil without an API server, in which case no token is accepted.
    package init(client: KubernetesClient?, lifetimes: Lifetimes = Lifetimes(), clock: any WallClock, logger: Logger) {
        self.client = client
        self.lifetimes = lifetimes
        self.clock = clock
        self.logger = logger
    }

    /// Returns the user of a peer's client certificate, whose issuer the TLS handshake must have verified.
    package func user(certifiedAs peer: PeerIdentity) -> AuthenticationV1.UserInfo? {
        guard let der = peer.certificates.first, let certificate = try? X509Certificate(der: der),
            certificate.isValid(at: self.clock.now()), certificate.allows(.client), !certificate.commonName.isEmpty
        else { return nil }
        return AuthenticationV1.UserInfo {
            $0.username = certificate.commonName
            $0.groups = certificate.organizations + ["system:authenticated"]
        }
    }

    /// Returns the bearer token of a request, if it has one.
    package static func token(of request: HTTPServerRequest) -> String? {
        let parts = request.head.headers.first("authorization")?.split(separator: " ", maxSplits: 1) ?? []
        guard parts.count == 2, parts[0].lowercased() == "bearer" else { return nil }
        return String(parts[1])
    }

    /// Returns the user of a token; nil if it is invalid or the review failed.
    package func user(bearing token: String) async -> AuthenticationV1.UserInfo? {
        guard let client = self.client else { return nil }
        let now = self.clock.steady()
        if let known = self.state.withLock({ $0.tokens.answer(to: TextKey(token), at: now) }) { return known }
        do {
            let review = try await client.create(AuthenticationV1.TokenReview { $0.spec.token = token })
            // Denials are not cached, because a token may just be too new for the API server's cache.
            guard review.status.authenticated else { return nil }
            let user = review.status.user
            self.state.withLock { $0.tokens.keep(user, to: TextKey(token), until: now + self.lifetimes.token) }
            return user
        } catch {
            self.logger.error("TokenReview failed", metadata: [LogKey.error: "\(error)"])
            return nil
        }
    }

    /// Returns true if a user may do something, and nil if the review failed. `system:masters` needs no review.
    package func allows(_ user: AuthenticationV1.UserInfo, _ action: Action) async -> Bool? {
        if user.groups.contains("system:masters") { return true }
        let question = Question(user: user, action: action)
        let now = self.clock.steady()
        if let known = self.state.withLock({ $0.decisions.answer(to: question, at: now) }) { return known }
        guard let client = self.client else { return false }
        do {
            let isAllowed = try await client.create(Self.review(user, action)).status.allowed
            let end = now + (isAllowed ? self.lifetimes.allowed : self.lifetimes.denied)
            self.state.withLock { $0.decisions.keep(isAllowed, to: question, until: end) }
            return isAllowed
        } catch {
            self.logger.error("SubjectAccessReview failed", metadata: [LogKey.error: "\(error)"])
            return nil
        }
    }

    private static func review(
        _ user: AuthenticationV1.UserInfo,
        _ action: Action
    ) -> AuthorizationV1.SubjectAccessReview {
        var review = AuthorizationV1.SubjectAccessReview {
            $0.spec.user = user.username
            $0.spec.uid = user.uid
            $0.spec.groups = user.groups
            $0.spec.extra = user.extra.mapValues { value in AuthorizationV1.ExtraValue { $0.items = value.items } }
        }
        switch action {
        case .node(let name, let subresource, let verb):
            review.spec.resourceAttributes = AuthorizationV1.ResourceAttributes {
                $0.verb = verb
                $0.version = "v1"
                $0.resource = "nodes"
                $0.subresource = subresource
                $0.name = name
            }
        case .path(let path, let verb):
            review.spec.nonResourceAttributes = AuthorizationV1.NonResourceAttributes {
                $0.path = path
                $0.verb = verb
            }
        }
        return review
    }
}

extension AccessReviewer {
    /// A cache of review results with expiry times. When it is full, it is cleared, which only costs more reviews.
    private struct ReviewCache<Key: Hashable & Sendable, Answer: Sendable>: Sendable {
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
