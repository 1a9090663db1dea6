extension Kubelet {
    /// Authentication and authorization for the kubelet's server, with the defaults of Kubernetes'
    /// KubeletConfiguration.
    package struct AccessOptions: Sendable {
        /// The authorization mode.
        package enum Authorization: String, Sendable, CaseIterable {
            case alwaysAllow = "AlwaysAllow"
            case webhook = "Webhook"
        }

        /// True if requests without credentials are accepted as `system:anonymous`.
        package var allowsAnonymous = false
        /// True if bearer tokens are authenticated through the API server (TokenReview).
        package var reviewsTokens = true
        /// Cache TTL of token authentication results.
        package var tokenLifetime = Duration.seconds(120)
        package var authorization = Authorization.webhook
        /// Cache TTL of authorization decisions that allow a request.
        package var allowedLifetime = Duration.seconds(300)
        /// Cache TTL of authorization decisions that deny a request.
        package var deniedLifetime = Duration.seconds(30)

        package init() {}
    }
}
