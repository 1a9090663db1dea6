internal import Core
internal import KubernetesAPI
internal import Logging
internal import Logs
internal import Store

/// The server's encryption at rest: the rules of its configuration file, which is reloaded when it changes.
///
/// At startup, after each change, and when a KMS plugin's key changes, all values that the current rules would store
/// differently are rewritten, so that all values soon use a rotated key.
final class EncryptionAtRest: Sendable {
    private struct Current: Sendable {
        var rules: EncryptionRules
        var plugins: [KMSProvider]
        /// The plugins of an earlier configuration, kept until the calls that began under it have ended.
        var retired: [KMSProvider] = []
    }

    private static let probeInterval = Duration.seconds(10)
    private static let pause = Duration.seconds(10)
    private static let pageSize = 500

    let file: ReloadedFile
    private let resources: ResourceRegistry
    private let clock: any WallClock
    private let logger: Logger
    private let makeUID: @Sendable () -> String
    private let current: Replaceable<Current>
    /// Signals that values may have to be rewritten.
    private let changes: AsyncStream<Void>
    private let changed: AsyncStream<Void>.Continuation

    /// Reads the file; throws when it is missing or wrong.
    init(
        path: String,
        resources: ResourceRegistry,
        clock: any WallClock,
        logger: Logger,
        makeUID: @escaping @Sendable () -> String
    ) throws {
        let text = try ReloadedFile.read(path)
        let configuration = try EncryptionConfiguration(yaml: text)
        self.file = ReloadedFile(path: path, text: text, clock: clock)
        self.resources = resources
        self.clock = clock
        self.logger = logger
        self.makeUID = makeUID
        (self.changes, self.changed) = AsyncStream.makeStream(bufferingPolicy: .bufferingNewest(1))
        let changed = self.changed
        let plugins = try configuration.plugins.map { settings in
            try Self.provider(settings, clock: clock, logger: logger, makeUID: makeUID) { changed.yield() }
        }
        let rules = EncryptionRules(configuration, resources: resources, plugins: plugins)
        self.current = Replaceable(Current(rules: rules, plugins: plugins))
        self.changed.yield()
    }

    private static func provider(
        _ settings: KMSPlugin.Settings,
        clock: any WallClock,
        logger: Logger,
        makeUID: @escaping @Sendable () -> String,
        didRotate: @escaping @Sendable () -> Void
    ) throws -> KMSProvider {
        let plugin = try KMSPlugin(settings, logger: logger)
        return KMSProvider(plugin, clock: clock, logger: logger, makeUID: makeUID, didRotate: didRotate)
    }

    var rules: EncryptionRules { self.current.value.rules }
    var plugins: [KMSProvider] { self.current.value.plugins }

    /// Probes the KMS plugins to get their data keys, before anything is read or written. An unreachable plugin is
    /// tried again later.
    func prepare() async {
        for plugin in self.plugins { await plugin.probe() }
    }

    /// Reloads the file and rewrites stale values until the task is cancelled.
    /// - Parameter history: the history to end, so that no version under a former key, or none, outlives it by hours.
    func run(_ store: any KeyValueStore, history: StoreHistory) async {
        await withDiscardingTaskGroup { group in
            group.addTask { await self.file.watch(logger: self.logger) { try await self.use($0) } }
            group.addTask { await self.probe() }
            group.addTask { await self.rewrite(store, history: history) }
        }
        let last = self.current.value
        for plugin in last.plugins + last.retired { await plugin.shutdown() }
    }

    /// Switches to another configuration. Its new KMS plugins must be healthy.
    private func use(_ text: String) async throws {
        let configuration = try EncryptionConfiguration(yaml: text)
        let old = self.current.value
        var plugins: [KMSProvider] = []
        for settings in configuration.plugins {
            if let known = old.plugins.first(where: { $0.settings == settings }) {
                plugins.append(known)
                continue
            }
            let changed = self.changed
            let plugin = try Self.provider(settings, clock: self.clock, logger: self.logger, makeUID: self.makeUID) {
                changed.yield()
            }
            plugins.append(plugin)
            guard let problem = await plugin.check() else { continue }
            await plugin.shutdown()
            throw EncryptionError(problem)
        }
        let rules = EncryptionRules(configuration, resources: self.resources, plugins: plugins)
        let retired = old.plugins.filter { plugin in !plugins.contains { $0 === plugin } }
        self.current.change { $0 = Current(rules: rules, plugins: plugins, retired: $0.retired + retired) }
        self.changed.yield()
    }

    private func probe() async {
        var ending: [KMSProvider] = []
        while !Task.isCancelled {
            if ending.isEmpty {
                try? await self.clock.tick(every: Self.probeInterval)
            } else {
                // A tick may come early, and the calls of a retired plugin need their time to end.
                try? await self.clock.sleep(for: Self.probeInterval)
            }
            if Task.isCancelled { break }
            for plugin in self.plugins { await plugin.probe() }
            for plugin in ending { await plugin.shutdown() }
            ending = self.current.change { current in
                defer { current.retired = [] }
                return current.retired
            }
        }
        for plugin in ending { await plugin.shutdown() }
    }

    private func rewrite(_ store: any KeyValueStore, history: StoreHistory) async {
        for await _ in self.changes {
            do {
                let keys = self.rules.writingKeys
                let count = try await self.rewriteStale(store)
                if count > 0 { self.logger.info("re-encrypted stored values", metadata: ["count": "\(count)"]) }
                try await history.beginAnew(under: keys, evenIfSame: count > 0)
                self.logger.succeeded(to: "re-encrypt stored values")
            } catch {
                self.logger.failed(to: "re-encrypt stored values", cause: error, level: .error, logAfter: .zero)
                try? await self.clock.sleep(for: Self.pause)
                self.changed.yield()
            }
        }
    }

    /// Rewrites every stale value, and returns their number. Values that no key decrypts are left unchanged.
    func rewriteStale(_ store: any KeyValueStore) async throws -> Int {
        var count = 0
        var closed: [String] = []
        defer {
            if let first = closed.first {
                let metadata: Logger.Metadata = ["count": "\(closed.count)", LogKey.error: "\(first)"]
                self.logger.error(
                    "stored values cannot be decrypted with any key: they can only be deleted",
                    metadata: metadata
                )
            }
        }
        for entry in self.rules.entries {
            var start = entry.prefix
            var end = entry.prefix
            end[end.count - 1] += 1
            while true {
                let page = try await store.list(start: start, end: end, limit: Self.pageSize, revision: 0)
                for value in page.values {
                    do {
                        if try await self.rewrite(value, store) { count += 1 }
                    } catch let error as StoreError where error.isOfLostKey {
                        closed.append(error.message)
                    }
                }
                guard page.more, let last = page.values.last else { break }
                start = last.key + [0]
            }
        }
        return count
    }

    private func rewrite(_ stored: StoredValue, _ store: any KeyValueStore) async throws -> Bool {
        let rules = self.rules
        guard let transformer = rules.transformer(for: stored.key), transformer.isStale(stored.value) else {
            return false
        }
        let sealed = try transformer.seal(try await rules.open(stored).value, key: stored.key)
        let outcome = try await store.put(
            stored.key,
            sealed,
            expectedModRevision: stored.modRevision,
            lease: stored.lease
        )
        // A concurrent write has already used the current rules.
        guard case .stored = outcome else { return false }
        return true
    }
}
