internal import Transport

extension ObjectFeed {
    /// Carries out the steps of a `Reflector` as one task asks for reports, so that a slow reader holds the server
    /// back.
    final class Cursor {
        private let feed: ObjectFeed
        private let clock: any WallClock
        private let seed: UInt64
        private let allowsUnserved: Bool
        private var reflector: Reflector
        private var log: FeedLog
        /// The watch that is open.
        private var events: Events?
        /// True once the server has accepted a watch.
        private(set) var hasWatched = false
        /// True if the last list is older than what came before it, as after the restore of a backup.
        private(set) var wasRewound = false
        private var lastVersion: ResourceVersion?
        /// A signal that ends the pause after a failure.
        var wakeup: WakeupSignal?

        /// - Parameters:
        ///   - version: the version of a list that the caller already has.
        ///   - allowsUnserved: true if the server may lack the resource, which is then listed until it appears.
        init(
            _ feed: ObjectFeed,
            from version: String? = nil,
            clock: any WallClock,
            seed: UInt64,
            allowsUnserved: Bool = false,
            logger: Logger? = nil
        ) {
            self.feed = feed
            self.clock = clock
            self.seed = seed
            self.allowsUnserved = allowsUnserved
            self.reflector = Reflector(seed: seed)
            self.log = FeedLog(feed.scope, allowsUnserved: allowsUnserved, logger: logger)
            if let version { self.reflector.listed(resourceVersion: version) }
        }

        deinit { self.log.close() }

        /// - Throws: only `CancellationError`.
        func next() async throws -> Report {
            while true {
                try Task.checkCancellation()
                let step = self.events == nil ? self.reflector.next(now: self.clock.steady()) : nil
                do {
                    let report = if let step { try await self.take(step) } else { try await self.receive() }
                    if let report { return report }
                } catch {
                    self.events = nil
                    try Task.checkCancellation()
                    self.log.failed(error)
                    self.record(error)
                    return .failed(error, whileListing: step == .list)
                }
            }
        }

        private func record(_ error: any Error) {
            let now = self.clock.steady()
            // The components' clients pass on the transport's own errors.
            if (error as? ClientError)?.code == .unreachable || (error as? TransportError)?.code == .connectFailed {
                return self.reflector.foundNoServer(now: now)
            }
            let seconds = (error as? StatusError)?.status.details?.retryAfterSeconds ?? 0
            self.reflector.failed(
                isExpired: self.needsList(after: error),
                isCut: error is TransportError || (error as? ClientError)?.code == .interrupted,
                retryAfter: .seconds(seconds),
                now: now
            )
        }

        /// True if another watch from the same version would fail in the same way.
        private func needsList(after error: any Error) -> Bool {
            guard let status = error as? StatusError else {
                return error is WireError || (error as? ClientError)?.code == .malformedResponse
            }
            return status.isExpired || (self.allowsUnserved && status.isNotFound)
                || status.status.details?.causes.contains { $0.reason == "ResourceVersionTooLarge" } == true
        }

        private func take(_ step: Reflector.Step) async throws -> Report? {
            switch step {
            case .pause(let until):
                guard let wakeup = self.wakeup else {
                    try await Loop.rest { try await self.clock.sleep(for: until - self.clock.steady()) }
                    return nil
                }
                await wakeup.wait(atMost: until - self.clock.steady(), on: self.clock)
                if until - self.clock.steady() > Reflector.baseDelay { self.reflector.resume() }
            case .list:
                let list = try await self.feed.list()
                self.reflector.listed(resourceVersion: list.resourceVersion)
                let version = ResourceVersion(list.resourceVersion)
                self.wasRewound = (version?.number ?? .max) < (self.lastVersion?.number ?? 0)
                self.lastVersion = version
                return .listed(list)
            case .watch(let version):
                self.events = try await self.feed.watch(self.feed.watchOptions(from: version, seed: self.seed))
                self.hasWatched = true
                self.reflector.watchOpened()
                // On a quiet collection, this is the only sign of a recovery.
                if !self.reflector.keepsBreaking { self.log.succeeded() }
            }
            return nil
        }

        private func receive() async throws -> Report? {
            let event = try await Loop.rest { try await self.events?() }
            if self.reflector.hasWatchLasted(now: self.clock.steady()) {
                self.log.succeeded()
            } else if event == nil {
                self.log.failed(ClientError(.interrupted, "the watch ended as soon as it began"))
            }
            guard let event else {
                self.events = nil
                self.reflector.watchEnded(now: self.clock.steady())
                return .watchEnded
            }
            if let version = event.version {
                self.reflector.received(resourceVersion: version)
                self.lastVersion = ResourceVersion(version)
            }
            return event.change.map(Report.changed)
        }
    }
}
