/// A server that is asked what users may do.
package struct AuthorizationWebhook: Hashable, Sendable {
    /// By what messages call it; "" where there is but one.
    package var name = ""
    /// The kubeconfig with the webhook's address and this server's credentials.
    package var kubeconfig: String
    /// Timeout of a webhook call.
    package var timeout = Duration.seconds(30)
    /// True if a failed call denies the request; otherwise the other authorizers are consulted.
    package var deniesOnFailure = false
    /// Expressions (CEL) over the request; it is asked where all hold.
    package var conditions: [String] = []

    /// A server, and defaults for the rest.
    package init(kubeconfig: String) {
        self.kubeconfig = kubeconfig
    }
}
