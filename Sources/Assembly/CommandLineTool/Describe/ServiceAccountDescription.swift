internal import KubernetesAPI

/// `kubectl describe serviceaccount`.
struct ServiceAccountDescription {
    var account: CoreV1.ServiceAccount
    /// The secrets of its namespace; nil where they cannot be read.
    var secrets: [CoreV1.Secret]?

    private static let account = "kubernetes.io/service-account"

    func text(_ events: [[String]]) -> String {
        var out = Description()
        let metadata = self.account.metadata
        let tokens = (self.secrets ?? []).filter { secret in
            secret.type == .serviceAccountToken
                && secret.metadata.annotations["\(Self.account).name"] == metadata.name
                && secret.metadata.annotations["\(Self.account).uid"] == metadata.uid
        }
        out.head(metadata)
        self.names("Image pull secrets:", names: self.account.imagePullSecrets.map(\.name), into: &out)
        self.names("Mountable secrets:", names: self.account.secrets.map(\.name), into: &out)
        self.names("Tokens:", names: tokens.map(\.metadata.name), into: &out)
        out.events(events)
        return out.formatted
    }

    private func names(_ title: String, names: [String], into out: inout Description) {
        let lines = names.map { name in
            let isMissing = self.secrets.map { !$0.contains { $0.metadata.name == name } } ?? false
            return isMissing ? "\(name) (not found)" : name
        }
        out.values(title, lines)
    }
}
