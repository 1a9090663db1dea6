internal import Synchronization

/// Sends requests as a service account (`--use-service-account-credentials` of kube-controller-manager), with tokens
/// from the TokenRequest API. A token is renewed after four fifths of its lifetime, or when the server rejects it.
///
/// State: `Mutex`.
package final class ServiceAccountTransport: APITransport {
    private struct Token {
        var text: String
        /// The renewal time on the steady clock.
        var renewAt: Instant
    }

    private static let lifetime = Duration.seconds(3600)

    private let account: ObjectKey
    private let issuer: KubernetesClient
    private let connections: HTTPAPITransport
    private let clock: any WallClock
    private let token = Mutex<Token?>(nil)

    /// - Parameters:
    ///   - issuer: a client that may create the account, if it is missing, and its tokens.
    ///   - connections: a transport to the same server without credentials; several accounts may share it.
    package init(
        _ account: ObjectKey,
        issuer: KubernetesClient,
        connections: HTTPAPITransport,
        clock: any WallClock
    ) {
        self.account = account
        self.issuer = issuer
        self.connections = connections
        self.clock = clock
    }

    package func send(_ request: APIRequest) async throws -> APIResponse {
        let token = try await self.currentToken()
        let response = try await self.connections.bearing(token).send(request)
        guard response.status == 401 else { return response }
        // The account was deleted or the clock was set since the token was issued, so get a new one.
        self.token.withLock { if $0?.text == token { $0 = nil } }
        return try await self.connections.bearing(try await self.currentToken()).send(request)
    }

    private func currentToken() async throws -> String {
        let now = self.clock.steady()
        if let token = self.token.withLock({ $0 }), now < token.renewAt { return token.text }
        let text: String
        do {
            text = try await self.requestToken()
        } catch let error as StatusError where error.isNotFound {
            let metadata = MetaV1.ObjectMeta(name: self.account.name, namespace: self.account.namespace)
            try await self.issuer.createIfMissing(CoreV1.ServiceAccount(metadata: metadata))
            text = try await self.requestToken()
        }
        self.token.withLock { $0 = Token(text: text, renewAt: now + Self.lifetime * 4 / 5) }
        return text
    }

    private func requestToken() async throws -> String {
        let answer = try await self.issuer.create(
            subresource: "token",
            of: CoreV1.ServiceAccount.self,
            namespace: self.account.namespace,
            name: self.account.name,
            AuthenticationV1.TokenRequest { $0.spec.expirationSeconds = Self.lifetime.components.seconds }
        )
        return AuthenticationV1.TokenRequest(underlying: answer).status.token
    }

    /// Does nothing: the owner of the shared connections closes them.
    package func shutdown() async {}
}
