internal import Documents
internal import KubernetesAPI

/// Authenticates tokens by calling a webhook for every request, without caching.
struct WebhookTokens: TokenVerifier {
    private static let timeout = Duration.seconds(30)

    let servers: RemoteServers
    let peer: RemoteServers.Peer
    /// This server's API audiences.
    let ownAudiences: [String]

    func verify(_ token: String, audiences: [String]) async throws -> Authentication? {
        let review = AuthenticationV1.TokenReview {
            $0.spec.token = token
            $0.spec.audiences = audiences
        }
        let body = MessageBytes.encode(review.underlying, .json)
        // A webhook that cannot be reached authenticates nobody.
        guard let answer = try? await self.servers.send("POST", self.peer, body: body, timeout: Self.timeout) else {
            throw StatusError.unauthorized()
        }
        guard answer.status == 200 || answer.status == 201 else { return nil }
        var decoder = MessageJSONDecoder()
        let message = try decoder.decode(try JSONParser.parse(answer.bytes), as: AuthenticationV1.TokenReview.schema)
        let status = AuthenticationV1.TokenReview(underlying: message).status
        guard status.authenticated else { return nil }
        // If the webhook names no audiences, the token is valid for this server's.
        let vouched = status.audiences.isEmpty ? self.ownAudiences : status.audiences
        let meant = audiences.filter(vouched.contains)
        guard !meant.isEmpty else { return nil }
        let user = User(
            name: status.user.username,
            uid: status.user.uid,
            groups: status.user.groups,
            extra: TextMap(status.user.extra, \.items)
        )
        return Authentication(user: user, audiences: meant)
    }
}
