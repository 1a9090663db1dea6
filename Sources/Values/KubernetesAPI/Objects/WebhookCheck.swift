package import Documents

/// The outcome of the API server's attempt to reach a webhook on which requests depend, for `martlet status`. Only the
/// server knows its own way there, which may lead through a tunnel or a proxy.
package struct WebhookCheck: Hashable, Sendable {
    /// The path at which the server tries all such webhooks, and answers with a JSON array of the outcomes.
    package static let path = "/martlet/webhooks"

    /// The name of an admission webhook, or that of the CRD of a conversion webhook.
    package var name: String
    /// An admission webhook's configuration, as kubectl names it: `mutatingwebhookconfiguration/NAME`.
    package var configuration: String?
    /// True if that configuration is in a `staticManifestsDir`, where kubectl cannot delete it.
    package var isFromFile: Bool
    /// The reason why it cannot be called; nil if it answers.
    package var failure: String?

    package init(name: String, configuration: String? = nil, isFromFile: Bool = false) {
        self.name = name
        self.configuration = configuration
        self.isFromFile = isFromFile
    }

    /// Reads an element of the server's answer.
    package init(_ json: JSONValue) {
        self.init(name: json["name"]?.string ?? "", configuration: json["configuration"]?.string)
        self.isFromFile = json["isFromFile"] == true
        // The server may be of another release, so the key keeps its name.
        self.failure = json["fault"]?.string
    }

    package var json: JSONValue {
        [
            "name": .string(self.name), "configuration": self.configuration.map(JSONValue.string) ?? .null,
            "isFromFile": .bool(self.isFromFile), "fault": self.failure.map(JSONValue.string) ?? .null,
        ]
    }
}
