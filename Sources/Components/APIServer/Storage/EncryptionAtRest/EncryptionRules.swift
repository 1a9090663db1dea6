internal import KubernetesAPI

/// An EncryptionConfiguration resolved to storage key prefixes, each with the providers that encrypt it.
struct EncryptionRules: Sendable {
    struct Entry: Sendable {
        /// The storage key prefix.
        var prefix: [UInt8]
        var transformer: ValueTransformer
    }

    /// The entries in order; the first whose prefix matches applies.
    let entries: [Entry]

    /// - Parameter plugins: those that the configuration names.
    init(_ configuration: EncryptionConfiguration, resources: ResourceRegistry, plugins: [KMSProvider]) {
        self.entries = configuration.rules.flatMap { rule in
            let sealers = rule.providers.compactMap { provider -> (any ValueSealer)? in
                switch provider {
                case .cipher(let cipher): cipher
                case .plugin(let settings): plugins.first { $0.settings == settings }
                }
            }
            return rule.resources.flatMap { Self.prefixes($0, resources) }.map {
                Entry(prefix: Array($0.utf8), transformer: ValueTransformer(sealers))
            }
        }
    }

    /// Names the key with which each resource is written.
    var writingKeys: [UInt8] {
        Array(self.entries.map { $0.prefix + $0.transformer.sealers[0].prefix }.joined(separator: [0x0A]))
    }

    func transformer(for key: [UInt8]) -> ValueTransformer? {
        self.entries.first { key.starts(with: $0.prefix) }?.transformer
    }

    /// True if any key in the range may be encrypted at rest.
    func touches(start: [UInt8], end: [UInt8]) -> Bool {
        if end.isEmpty { return self.transformer(for: start) != nil }
        let isOpen = end == [0]
        return self.entries.contains { entry in
            let beginsBefore = isOpen || entry.prefix.lexicographicallyPrecedes(end)
            let endsAfter = start.starts(with: entry.prefix) || !entry.prefix.lexicographicallyPrecedes(start)
            return beginsBefore && endsAfter
        }
    }

    /// - Parameter pattern: `secrets`, `deployments.apps`, `*.apps`, `*.` or `*.*`.
    private static func prefixes(_ pattern: String, _ resources: ResourceRegistry) -> [String] {
        if pattern == "*.*" { return ["/registry/"] }
        let parts = pattern.split(separator: ".", maxSplits: 1, omittingEmptySubsequences: false).map(String.init)
        let resource = parts[0]
        let group = parts.count > 1 ? parts[1] : ""
        let known = resources.resources.filter {
            $0.group == group && (resource == "*" || $0.plural == resource)
        }
        var prefixes = Set(known.compactMap(\.storagePrefix).map { "\($0)/" })
        // Custom resources are stored under their group.
        if !group.isEmpty, known.isEmpty || resource == "*" {
            prefixes.insert(resource == "*" ? "/registry/\(group)/" : "/registry/\(group)/\(resource)/")
        }
        return prefixes.sorted()
    }
}

/// Encrypts a resource's values with its first provider, and decrypts those of any of its providers.
struct ValueTransformer: Sendable {
    let sealers: [any ValueSealer]

    /// - Precondition: there is at least one provider.
    init(_ sealers: [any ValueSealer]) {
        precondition(!sealers.isEmpty, "a resource has at least one provider")
        self.sealers = sealers
    }

    func seal(_ plain: [UInt8], key: [UInt8]) throws -> [UInt8] {
        try self.sealers[0].seal(plain, context: key)
    }

    func open(_ value: [UInt8], key: [UInt8]) async throws -> [UInt8] {
        guard let sealer = self.sealers.first(where: { $0.matches(value) }) else {
            throw EncryptionError("no matching prefix found", isLasting: true)
        }
        if let opened = try sealer.openAtOnce(value, context: key) { return opened }
        return try await sealer.open(value, context: key)
    }

    /// True if the value is stale: it would be written differently now.
    func isStale(_ value: [UInt8]) -> Bool {
        !self.sealers[0].isCurrent(value)
    }
}
