internal import Documents

/// An admission plugin that can take its webhooks or policies from a directory, too (KEP-5793).
package enum ManifestPlugin: String, CaseIterable, Sendable {
    case mutatingPolicies = "MutatingAdmissionPolicy"
    case mutatingWebhooks = "MutatingAdmissionWebhook"
    case validatingPolicies = "ValidatingAdmissionPolicy"
    case validatingWebhooks = "ValidatingAdmissionWebhook"

    static let configurationVersions: Set = ["apiserver.config.k8s.io/v1"]

    private var callsWebhooks: Bool { self == .mutatingWebhooks || self == .validatingWebhooks }

    /// The kind of the plugin's own configuration.
    var configurationKind: String {
        self.callsWebhooks ? "WebhookAdmissionConfiguration" : "\(self.rawValue)Configuration"
    }

    /// Returns the `staticManifestsDir` of the plugin's own configuration. Throws an error that names the field.
    func directory(in root: ConfigurationField) throws(ConfigurationError) -> String? {
        try root.allow(["apiVersion", "kind", "staticManifestsDir"] + (self.callsWebhooks ? ["kubeConfigFile"] : []))
        guard try root["kubeConfigFile"].string() ?? "" == "" else {
            throw root["kubeConfigFile"].invalid("this server shows no credentials to webhooks; remove the field")
        }
        let field = root["staticManifestsDir"]
        guard let path = try field.string(), !path.isEmpty else { return nil }
        guard path.hasPrefix("/") else { throw field.invalid("must be an absolute file path") }
        return "/" + path.split(separator: "/").joined(separator: "/")
    }
}
