/// The settings of an authorization webhook.
package struct AuthorizationWebhook: Hashable, Sendable {
    /// The webhook's name in messages; "" if it is the only one.
    package var name = ""
    /// The kubeconfig with the webhook's address and this server's credentials.
    package var kubeconfig: String
    /// Timeout of a webhook call.
    package var timeout = Duration.seconds(30)
    /// True if a failed call denies the request; otherwise the other authorizers are consulted.
    package var deniesOnFailure = false
    /// The CEL match conditions; the webhook is called only if all are true for the request.
    package var conditions: [String] = []

    /// Creates the settings for a kubeconfig, with defaults for the rest.
    package init(kubeconfig: String) {
        self.kubeconfig = kubeconfig
    }
}
