internal import Documents
internal import KubernetesAPI
internal import Wire

/// Validation of Secrets. No error message ever shows their data.
enum SecretRules {
    /// The keys that secrets of a type must have.
    private static let requiredKeys: [CoreV1.SecretType: [String]] = [
        .dockercfg: [".dockercfg"],
        .dockerconfigjson: [".dockerconfigjson"],
        .sshAuth: ["ssh-privatekey"],
        .tls: ["tls.crt", "tls.key"],
    ]

    static func register(_ table: inout ValidationRules.Registration) {
        table.always(CoreV1.Secret.self) { secret in
            var errors = secret.data.keys.sorted().flatMap { key in
                Check.name(key, at: FieldPath("data").key(key), rule: NameRules.configMapKey)
            }
            if secret.data.values.reduce(0, { $0 + $1.count }) > ConfigMapRules.bytesMax {
                errors.append(.tooLong("data", max: ConfigMapRules.bytesMax))
            }
            return errors + Self.typeErrors(secret)
        }
        table.onUpdate(CoreV1.Secret.self) { secret, old in
            guard old.immutable == true else { return [] }
            var errors: [FieldError] = []
            if secret.immutable != true { errors.append(.forbidden("immutable", ConfigMapRules.immutable)) }
            if secret.data != old.data { errors.append(.forbidden("data", ConfigMapRules.immutable)) }
            return errors
        }
    }

    private static func typeErrors(_ secret: CoreV1.Secret) -> [FieldError] {
        let path: FieldPath = "data"
        switch secret.type {
        case .serviceAccountToken:
            let name = "kubernetes.io/service-account.name"
            let isNamed = secret.metadata.annotations[name].map { !$0.isEmpty } ?? false
            return isNamed ? [] : [.required(FieldPath("metadata.annotations").key(name))]
        case .basicAuth:
            guard secret.data["username"] == nil, secret.data["password"] == nil else { return [] }
            return [.required(path.key("username")), .required(path.key("password"))]
        default:
            let keys = Self.requiredKeys[secret.type] ?? []
            let missing = keys.filter { secret.data[$0] == nil }
            let isDocker = secret.type.rawValue.hasPrefix("kubernetes.io/dockerc")
            let broken = isDocker ? keys.filter { secret.data[$0].map(Self.isJSONObject) == false } : []
            return missing.map { .required(path.key($0)) }
                + broken.map { .invalid(path.key($0), "<secret contents redacted>", "must be a JSON object") }
        }
    }

    /// Go's decoder takes null for an empty object.
    private static func isJSONObject(_ bytes: [UInt8]) -> Bool {
        guard let document = try? JSONParser.parse(bytes) else { return false }
        return document.object != nil || document.isNull
    }
}
