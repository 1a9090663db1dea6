internal import ArgumentParser
internal import Core
internal import Kubelet

/// Who may ask the kubelet's server, by the flags of the kubelet.
struct KubeletAccessFlags: ParsableArguments {
    @Option(help: "Whether requests without credentials are the user system:anonymous: true or false.")
    var anonymousAuth = false
    @Option(help: "Whether the API server is asked about bearer tokens: true or false.")
    var authenticationTokenWebhook = true
    @Option(help: "How long an answer about a token holds.") var authenticationTokenWebhookCacheTtl = "2m0s"
    @Option(help: "AlwaysAllow or Webhook: whether the API server is asked what a user may do.")
    var authorizationMode = "Webhook"
    @Option(help: "How long a yes holds.") var authorizationWebhookCacheAuthorizedTtl = "5m0s"
    @Option(help: "How long a no holds.") var authorizationWebhookCacheUnauthorizedTtl = "30s"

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
