internal import Documents
internal import FoundationEssentials

/// An `EncryptionConfiguration` file (`apiserver.config.k8s.io/v1`): the resources encrypted at rest and their
/// providers, in order of precedence.
struct EncryptionConfiguration: Sendable {
    /// Resources as `resource.group`, with `*.`, `*.group` and `*.*` for all of core, of a group, and of every group.
    struct Rule: Sendable {
        var resources: [String]
        var providers: [EncryptionProvider]
    }

    var rules: [Rule]

    /// The plugins that the rules name.
    var plugins: [KMSPlugin.Settings] {
        self.rules.flatMap(\.providers).compactMap { provider in
            if case .plugin(let settings) = provider { settings } else { nil }
        }
    }

    /// Reads YAML or JSON; throws a `ConfigurationError` that names the field, and never shows a secret.
    init(yaml: String) throws {
        let versions: Set = ["apiserver.config.k8s.io/v1"]
        let list = try ConfigurationField(yaml: yaml, kind: "EncryptionConfiguration", versions: versions)["resources"]
        guard !list.entries.isEmpty else { throw list.error("Required value: must be non-empty") }
        var names: Set<String> = []
        self.rules = try list.entries.map { try Self.rule($0, &names) }
    }

    /// - Parameter names: the names of the plugins that came before.
    private static func rule(_ entry: ConfigurationField, _ names: inout Set<String>) throws -> Rule {
        let resources = entry["resources"].entries.compactMap(\.value?.string)
        guard !resources.isEmpty else { throw entry["resources"].error("Required value") }
        let providers = entry["providers"].entries
        guard !providers.isEmpty else { throw entry["providers"].error("Required value") }
        return Rule(resources: resources, providers: try providers.flatMap { try Self.provider($0, &names) })
    }

    private static func provider(_ entry: ConfigurationField, _ names: inout Set<String>) throws -> [EncryptionProvider]
    {
        guard let members = entry.value?.object?.members, members.count == 1, let name = members.first?.key else {
            throw entry.error("Invalid value: exactly one provider is needed in each entry")
        }
        if name == "kms" { return [.plugin(try KMSPlugin.Settings(entry[name], &names))] }
        switch ValueCipher.Algorithm(rawValue: name) {
        case .identity: return [.cipher(.identity)]
        case .aesgcm: return try Self.keys(.aesgcm, entry[name]["keys"])
        case .aescbc: return try Self.keys(.aescbc, entry[name]["keys"])
        case nil:
            throw entry[name].error(#"Unsupported value: supported values: "aescbc", "aesgcm", "identity", "kms""#)
        }
    }

    private static func keys(_ algorithm: ValueCipher.Algorithm, _ list: ConfigurationField) throws
        -> [EncryptionProvider]
    {
        guard !list.entries.isEmpty else { throw list.error("Required value") }
        return try list.entries.map { key in
            let name = try key["name"].requiredText()
            guard !name.contains(":") else { throw key["name"].invalid("must not contain ':'") }
            guard let text = key["secret"].value?.string, let secret = Data(base64Encoded: text) else {
                throw key["secret"].error(#"Invalid value: "REDACTED": must be base64 encoded"#)
            }
            guard [16, 24, 32].contains(secret.count) else {
                let detail = "secret is not of the expected length, got \(secret.count), expected one of [16 24 32]"
                throw key["secret"].error("Invalid value: \"REDACTED\": \(detail)")
            }
            return .cipher(ValueCipher(algorithm, keyName: name, secret: Array(secret)))
        }
    }
}

extension EncryptionConfiguration {
    /// An entry of an EncryptionConfiguration's `providers`.
    enum EncryptionProvider: Sendable {
        case cipher(ValueCipher)
        case plugin(KMSPlugin.Settings)
    }
}
