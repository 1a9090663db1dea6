internal import KubernetesAPI

/// `kubectl describe secret`: how long its values are, not what they are.
struct SecretDescription {
    var secret: CoreV1.Secret

    func text() -> String {
        var out = Description()
        out.head(self.secret.metadata)
        out.line(0, "\nType:", self.secret.type.rawValue)
        out.line(0, "\nData\n====")
        for (key, value) in self.secret.data.sorted(by: { $0.key < $1.key }) {
            let isToken = key == "token" && self.secret.type == .serviceAccountToken
            out.line(0, "\(key):", isToken ? String(decoding: value, as: UTF8.self) : "\(value.count) bytes")
        }
        return out.formatted
    }
}
