internal import Core
internal import KubernetesAPI
internal import Logging
internal import Synchronization

/// Encrypts values with data keys that a KMS plugin encrypts, in the format of kube-apiserver:
///
///     k8s:enc:kms:v2:<name>: | EncryptedObject
///
/// The plugin encrypts one seed at startup, and another whenever it reports a new key. It decrypts each unknown data
/// key in the store once. Everything else works without the plugin. State: `Mutex`.
final class KMSProvider: ValueSealer {
    /// The seed that new values are encrypted with. Times here and below are on the monotonic clock.
    struct Current {
        var key: EnvelopeKey
        var source: EnvelopeSource
        /// The time until which the seed may be used without a response from the plugin.
        var expiration: Instant
    }

    struct Known {
        var key: EnvelopeKey
        var end: Instant
    }

    struct State {
        var current: Current?
        var known: [EnvelopeSource: Known] = [:]
        /// The KMS API version that the plugin first reported.
        var version = ""
        var checkedAt: Instant?
        var failure: String?
    }

    static let knownMax = Duration.seconds(24 * 3600)
    private static let knownCountMax = 10_000

    let prefix: [UInt8]
    let plugin: KMSPlugin
    let clock: any WallClock
    let makeUID: @Sendable () -> String
    let logger: Logger
    /// Called when new values begin to be encrypted with another key.
    let didRotate: @Sendable () -> Void
    let state = Mutex(State())
    let checking = SharedCall<String?>()

    init(
        _ plugin: KMSPlugin,
        clock: any WallClock,
        logger: Logger,
        makeUID: @escaping @Sendable () -> String,
        didRotate: @escaping @Sendable () -> Void
    ) {
        self.prefix = Array("\(ValueCipher.mark)kms:v2:\(plugin.settings.name):".utf8)
        self.plugin = plugin
        self.clock = clock
        self.logger = logger
        self.makeUID = makeUID
        self.didRotate = didRotate
    }

    var settings: KMSPlugin.Settings { self.plugin.settings }

    func shutdown() async { await self.plugin.shutdown() }

    func matches(_ value: [UInt8]) -> Bool { value.starts(with: self.prefix) }

    func isCurrent(_ value: [UInt8]) -> Bool {
        guard let current = self.state.withLock({ $0.current }) else { return true }
        guard self.matches(value), let source = try? EnvelopeSource(try self.object(value)) else { return false }
        return source.keyID == current.source.keyID && source.kind == current.source.kind
    }

    func seal(_ plain: [UInt8], context: [UInt8]) throws -> [UInt8] {
        let current = try self.current()
        let now = self.clock.steady()
        guard now <= current.expiration else {
            let hash = EnvelopeSource.hash(ofKeyID: current.source.keyID)
            let times = "expired at \(self.text(current.expiration)) (current time is \(self.text(now)))"
            throw EncryptionError("encryptedDEKSource with keyID hash \"\(hash)\" \(times)")
        }
        let sealed = try current.key.seal(plain, context: context)
        let object = KMSV2.EncryptedObject {
            $0.encryptedData = sealed
            $0.keyID = current.source.keyID
            $0.encryptedDEKSource = current.source.encrypted
            $0.annotations = current.source.annotations
            $0.encryptedDEKSourceType = current.source.kind
        }
        return self.prefix + object.protobuf()
    }

    func openAtOnce(_ value: [UInt8], context: [UInt8]) throws -> [UInt8]? {
        let object = try self.object(value)
        let source = try EnvelopeSource(object)
        _ = try self.current()
        guard let key = self.key(of: source) else { return nil }
        return try key.open(object.encryptedData, context: context)
    }

    func open(_ value: [UInt8], context: [UInt8]) async throws -> [UInt8] {
        let object = try self.object(value)
        let source = try EnvelopeSource(object)
        _ = try self.current()
        let key: EnvelopeKey
        if let known = self.key(of: source) {
            key = known
        } else {
            let bytes: [UInt8]
            do {
                bytes = try await self.plugin.decrypt(source, uid: self.makeUID())
            } catch {
                throw EncryptionError("failed to decrypt DEK, error: \(error)")
            }
            key = try EnvelopeKey(source.kind, bytes)
            self.remember(key, of: source)
        }
        return try key.open(object.encryptedData, context: context)
    }

    private func object(_ value: [UInt8]) throws -> KMSV2.EncryptedObject {
        try KMSV2.EncryptedObject(protobuf: Array(value.dropFirst(self.prefix.count)))
    }

    /// Returns the current seed. As in Kubernetes, reads also fail until the plugin has responded once.
    private func current() throws -> Current {
        guard let current = self.state.withLock({ $0.current }) else {
            throw EncryptionError("got unexpected nil transformer")
        }
        return current
    }

    private func key(of source: EnvelopeSource) -> EnvelopeKey? {
        let now = self.clock.steady()
        return self.state.withLock { state in
            if let current = state.current, current.source == source { return current.key }
            return state.known[source].flatMap { now < $0.end ? $0.key : nil }
        }
    }

    private func remember(_ key: EnvelopeKey, of source: EnvelopeSource) {
        let end = self.clock.steady() + Self.knownMax
        self.state.withLock { state in
            if state.known.count >= Self.knownCountMax { state.known.removeAll() }
            state.known[source] = Known(key: key, end: end)
        }
    }

    /// Formats a time on the monotonic clock as wall clock time.
    func text(_ moment: Instant) -> String {
        TimeText.encode(seconds: (self.clock.now() + (moment - self.clock.steady())).secondsSinceEpoch)
    }
}
