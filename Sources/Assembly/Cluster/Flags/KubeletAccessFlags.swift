internal import ArgumentParser
internal import Core
internal import Kubelet

/// The kubelet flags for authentication and authorization on its server.
struct KubeletAccessFlags: ParsableArguments {
    @Option(help: "Treat requests without credentials as the user system:anonymous: true or false.")
    var anonymousAuth = false
    @Option(help: "Authenticate bearer tokens through the API server (TokenReview): true or false.")
    var authenticationTokenWebhook = true
    @Option(help: "Cache TTL of token authentication results.") var authenticationTokenWebhookCacheTtl = "2m0s"
    @Option(help: "Authorization mode: AlwaysAllow, or Webhook to ask the API server.")
    var authorizationMode = "Webhook"
    @Option(help: "Cache TTL of authorization decisions that allow a request.")
    var authorizationWebhookCacheAuthorizedTtl = "5m0s"
    @Option(help: "Cache TTL of authorization decisions that deny a request.")
    var authorizationWebhookCacheUnauthorizedTtl = "30s"

    func apply(to options: inout Kubelet.AccessOptions) throws {
        guard let authorization = Kubelet.AccessOptions.Authorization(rawValue: self.authorizationMode) else {
            throw ValidationError("--authorization-mode must be AlwaysAllow or Webhook")
        }
        options.allowsAnonymous = self.anonymousAuth
        options.reviewsTokens = self.authenticationTokenWebhook
        options.authorization = authorization
        options.tokenLifetime = try Self.duration(
            self.authenticationTokenWebhookCacheTtl,
            "authentication-token-webhook-cache-ttl"
        )
        options.allowedLifetime = try Self.duration(
            self.authorizationWebhookCacheAuthorizedTtl,
            "authorization-webhook-cache-authorized-ttl"
        )
        options.deniedLifetime = try Self.duration(
            self.authorizationWebhookCacheUnauthorizedTtl,
            "authorization-webhook-cache-unauthorized-ttl"
        )
    }

    private static func duration(_ text: String, _ flag: String) throws -> Duration {
        guard let nanoseconds = DurationText.decode(text), nanoseconds >= 0 else {
            throw ValidationError("--\(flag) must be a duration such as 5s, 2m or 3h, not \"\(text)\"")
        }
        return .nanoseconds(nanoseconds)
    }
}
