package import Core
internal import Documents
package import KubernetesAPI
package import Logging
package import Store

/// An inventory of a store that kube-apiserver has written: what this server can read of it, and what it cannot.
package struct StoreInventory: Sendable {
    /// A stored value with a problem.
    package struct Problem: Hashable, Sendable {
        /// The value's storage key.
        package let key: [UInt8]
        /// The problem in words.
        package let reason: String
    }

    private static let pageSize = 500
    /// The first parts of the keys at which API servers keep their own state.
    private static let internalPrefixes: Set = ["masterleases", "peerserverleases"]

    /// The number of readable objects of each resource, such as `deployments.apps`.
    package private(set) var counts: [String: Int] = [:]
    /// The number of objects under each key prefix that belongs to neither a built-in resource nor a CRD.
    package private(set) var unserved: [String: Int] = [:]
    /// The resources that have objects and need a feature gate.
    package private(set) var gates: [String: Feature] = [:]
    /// The ranges of the allocators, by the last part of their keys: `serviceips` or `servicenodeports`.
    package private(set) var ranges: [String: String] = [:]
    /// The values that no provider of the encryption configuration decrypts.
    package private(set) var undecryptable: [Problem] = []
    /// The values that cannot be decoded. Each makes lists of its resource fail.
    package private(set) var undecodable: [Problem] = []
    /// The objects with a field that Kubernetes 1.37 does not have, and which their next update drops.
    package private(set) var partlyKnown: [Problem] = []

    /// The codecs of the built-in resources, by key prefix without `/registry/`.
    private let codecs: [String: StorageCodec]
    /// The number of JSON objects under each prefix of two parts, such as `shop.example/gadgets`.
    private var custom: [String: Int] = [:]
    /// The resource names of the CRDs, by key prefix.
    private var definitions: [String: String] = [:]

    /// Reads every object of a store, and changes none.
    /// - Parameters:
    ///   - encryptionPath: the EncryptionConfiguration of the server that wrote the store, if it had one.
    ///   - visit: receives each readable object of a built-in kind.
    package init(
        _ store: any KeyValueStore,
        encryptionPath: String?,
        clock: any WallClock,
        logger: Logger,
        visit: (Message) -> Void
    ) async throws {
        let resources = ResourceRegistry.withAllFeatures
        let codecs = resources.resources.filter { $0.apiVersion == $0.storageVersion }.compactMap { StorageCodec($0) }
        self.codecs = Dictionary(
            codecs.map { (Self.parts(of: Array($0.keys.prefix.utf8)).joined(separator: "/"), $0) },
            uniquingKeysWith: { first, _ in first }
        )
        let encryption = try encryptionPath.map { path in
            try EncryptionAtRest(path: path, resources: resources, clock: clock, logger: logger) {
                var generator = SystemRandomNumberGenerator()
                return RandomText.uuid(using: &generator)
            }
        }
        await encryption?.prepare()
        var failure: (any Error)?
        do { try await self.read(store, rules: encryption?.rules, visit: visit) } catch { failure = error }
        for plugin in encryption?.plugins ?? [] { await plugin.shutdown() }
        if let failure { throw failure }
        for (prefix, count) in self.custom {
            if let name = self.definitions[prefix] { self.counts[name] = count } else { self.unserved[prefix] = count }
        }
    }

    private mutating func read(_ store: any KeyValueStore, rules: EncryptionRules?, visit: (Message) -> Void)
        async throws
    {
        var start = ResourceKeys.all.start
        while true {
            let page = try await store.list(start: start, end: ResourceKeys.all.end, limit: Self.pageSize, revision: 0)
            for stored in page.values {
                guard let opened = await self.open(stored, rules: rules) else { continue }
                do {
                    if let object = try self.add(opened) { visit(object) }
                } catch {
                    self.undecodable.append(Problem(key: stored.key, reason: "\(error)"))
                }
            }
            guard page.more, let last = page.values.last else { return }
            start = last.key + [0]
        }
    }

    private mutating func open(_ stored: StoredValue, rules: EncryptionRules?) async -> StoredValue? {
        var opened = stored
        var reason = "no provider is configured for it"
        do {
            opened.value =
                try await rules?.transformer(for: stored.key)?.open(stored.value, key: stored.key) ?? stored.value
            guard opened.value.starts(with: ValueCipher.mark.utf8) else { return opened }
        } catch {
            reason = "\(error)"
        }
        self.undecryptable.append(Problem(key: stored.key, reason: reason))
        return nil
    }

    /// Counts a decrypted value, and returns it if it is an object of a built-in kind.
    private mutating func add(_ stored: StoredValue) throws -> Message? {
        let parts = Self.parts(of: stored.key)
        guard let first = parts.first, !Self.internalPrefixes.contains(first) else { return nil }
        let prefix = parts.prefix(2).joined(separator: "/")
        guard let codec = self.codecs[prefix] ?? self.codecs[first] else {
            if first == "ranges", let name = parts.last {
                self.ranges[name] = try CoreV1.RangeAllocation(protobuf: ObjectEnvelope(stored.value).raw).range
            } else if first.utf8.contains(UInt8(ascii: ".")) {
                _ = try JSONParser.parse(stored.value)
                self.custom[prefix, default: 0] += 1
            } else {
                self.unserved[first, default: 0] += 1
            }
            return nil
        }
        let object = try codec.decode(stored)
        let name = codec.definition.groupResource.description
        self.counts[name, default: 0] += 1
        // Since Kubernetes 1.34, the bitmaps are missing or out of date. Their keys are read before this one.
        if let own = object.as(NetworkingV1.ServiceCIDR.self), own.metadata.name == NetworkingV1.ServiceCIDR.defaultName
        {
            self.ranges["serviceips"] = own.spec.cidrs.first
            self.ranges["secondaryserviceips"] = own.spec.cidrs.dropFirst().first
        }
        self.gates[name] = codec.definition.feature
        if object.schema == APIExtensionsV1.CustomResourceDefinition.schema {
            let spec = APIExtensionsV1.CustomResourceDefinition(underlying: object).spec
            self.definitions["\(spec.group)/\(spec.names.plural)"] = "\(spec.names.plural).\(spec.group)"
        }
        if let envelope = StoredEnvelope(stored.value),
            envelope.apiVersion == object.schema.apiVersion || !StoredVersions.differ(for: object.schema),
            let field = Self.unknownField(of: object.schema, in: stored.value, envelope.raw)
        {
            self.partlyKnown.append(Problem(key: stored.key, reason: field))
        }
        return object
    }

    /// The parts of a key after `/registry`.
    private static func parts(of key: [UInt8]) -> [String] {
        key.split(separator: UInt8(ascii: "/")).dropFirst().map { String(decoding: $0, as: UTF8.self) }
    }

    /// Describes the first field that the schema lacks. Empty and zero ones do not count, because Go writes many fields
    /// that are not set. The bytes must have been decoded before, which limits their depth.
    private static func unknownField(of schema: MessageSchema, in bytes: [UInt8], _ range: Range<Int>) -> String? {
        var cursor = ProtobufCursor(range)
        while let found = cursor.next(in: bytes.span) {
            guard let field = schema.field(number: found.number) else {
                guard bytes[found.content].contains(where: { $0 != 0 }) else { continue }
                return "field \(found.number) of \(schema.shortName)"
            }
            guard field.label != .map, case .message(let inner) = field.kind else { continue }
            if let unknown = Self.unknownField(of: inner, in: bytes, found.content) { return unknown }
        }
        return nil
    }
}
