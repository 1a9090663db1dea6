internal import Documents
internal import FoundationEssentials
internal import Identity
package import Store

/// Generates the EncryptionConfiguration of a new cluster, and rotates the keys of an existing one.
package enum EncryptionFile {
    /// Returns a configuration that encrypts Secrets with one AES-GCM key; existing plaintext remains readable.
    /// - Parameter secret: 32 random bytes.
    package static func initial(secret: [UInt8]) -> String {
        let key = Self.key(secret)
        let configuration: JSONValue = [
            "apiVersion": "apiserver.config.k8s.io/v1",
            "kind": "EncryptionConfiguration",
            "resources": [
                ["resources": ["secrets"], "providers": [["aesgcm": ["keys": [key]]], ["identity": [:]]]]
            ],
        ]
        return YAMLWriter.text(configuration)
    }

    /// Throws `ConfigurationError` if the API server would refuse a configuration.
    package static func validate(_ yaml: String) throws { _ = try EncryptionConfiguration(yaml: yaml) }

    /// Adds a new first key to each rule's first provider, if that has keys. The older keys still decrypt.
    /// - Parameters:
    ///   - isPrimary: false puts the key last, where it only decrypts.
    ///   - makeSecret: 32 random bytes at each call.
    /// - Returns: the file and the names of the keys; throws `EncryptionError` when there is nothing to rotate.
    package static func rotated(
        _ yaml: String,
        isPrimary: Bool = true,
        makeSecret: () -> [UInt8]
    ) throws -> (yaml: String, keyNames: [String]) {
        try Self.validate(yaml)
        var file = try YAMLReader.value(Array(yaml.utf8))
        var names: [String] = []
        let rules = (file["resources"]?.array ?? []).map { (rule: JSONValue) -> JSONValue in
            guard let providers = rule["providers"]?.array, let first = providers.first?.object?.members.first,
                let keys = first.value["keys"]?.array
            else { return rule }
            let key = Self.key(makeSecret())
            names.append(key["name"]?.string ?? "")
            let settings: JSONValue = ["keys": .array(isPrimary ? [key] + keys : keys + [key])]
            let provider = JSONValue.object(JSONObject([(first.key, settings)]))
            return Self.replace("providers", of: rule, by: .array([provider] + providers.dropFirst()))
        }
        guard !names.isEmpty else { throw EncryptionError("no provider of the configuration has keys") }
        file = Self.replace("resources", of: file, by: .array(rules))
        return (YAMLWriter.text(file), names)
    }

    /// Returns a key entry whose name is unique across all files, because stored values carry that name.
    private static func key(_ secret: [UInt8]) -> JSONValue {
        let text = Data(secret).base64EncodedString()
        return ["name": .string("key-" + HashName.sha256(text).prefix(8)), "secret": .string(text)]
    }

    /// An encrypted value in a store.
    package struct Sealed {
        /// The value's storage key.
        package let key: String
        /// The provider, its version and the name of the encryption key, as in `aesgcm`, `v1` and `key-1f2e3d4c`.
        package let origin: [String]
    }

    /// Returns the first encrypted value in a store that passes the test, or nil if there is none.
    package static func firstSealed(
        in store: any KeyValueStore,
        where isWanted: (Sealed) -> Bool = { _ in true }
    ) async throws -> Sealed? {
        let mark = Array(ValueCipher.mark.utf8)
        var start = ResourceKeys.all.start
        while true {
            let page = try await store.list(start: start, end: ResourceKeys.all.end, limit: 500, revision: 0)
            for found in page.values where found.value.starts(with: mark) {
                let parts = found.value.dropFirst(mark.count).prefix(200).split(separator: UInt8(ascii: ":")).prefix(3)
                let origin = parts.map { String(decoding: $0, as: UTF8.self) }
                let sealed = Sealed(key: String(decoding: found.key, as: UTF8.self), origin: origin)
                if isWanted(sealed) { return sealed }
            }
            guard page.more, let last = page.values.last else { return nil }
            start = last.key + [0]
        }
    }

    private static func replace(_ key: String, of value: JSONValue, by member: JSONValue) -> JSONValue {
        guard var object = value.object else { return value }
        object[key] = member
        return .object(object)
    }
}
