package import Core
internal import KubernetesAPI
package import Logging

/// The one loop that lists a collection, watches it, resumes the watch, and lists again if its history is gone.
///
/// It has no cache: informers fill theirs from it. Use it directly to wait for something, or to keep a digest of
/// objects that are too many to hold, or are custom resources, of which informers have only the metadata.
package struct ObjectFeed<Digest: Sendable>: Sendable {
    /// A change to the collection.
    package enum Change: Sendable {
        /// The complete list, which replaces all earlier objects.
        case replace([Digest])
        case upsert(Digest)
        /// The last state of a deleted object.
        case remove(Digest)

        /// The objects that the change shows to exist.
        package var present: [Digest] {
            switch self {
            case .replace(let all): all
            case .upsert(let one): [one]
            case .remove: []
            }
        }
    }

    /// A report of the loop.
    enum Report {
        case listed(ObjectList<Digest>)
        /// An event of the watch; never `.replace`.
        case changed(Change)
        case watchEnded
        case failed(any Error, whileListing: Bool)
    }

    /// Takes a watch event, which is a bookmark if it has no change. A call without either says that the server has
    /// accepted the watch. Returns false to end the watch.
    typealias Receiver = (_ version: String?, Change?) -> Bool

    let scope: InformerScope
    /// The number of objects on a page of the list; 0 for all at once.
    let pageSize: Int
    let page: @Sendable (ListOptions) async throws -> ObjectList<Digest>
    let watch: @Sendable (WatchOptions, Receiver) async throws -> Void

    /// Passes the list and then every change to `handle`, in order, until cancelled. Failures are retried with backoff.
    /// A resource that is not served counts as empty.
    package func run(clock: any WallClock, seed: UInt64, logger: Logger, handle: (Change) -> Void) async throws {
        try await self.follow(clock: clock, seed: seed, relistsIfUnserved: true, logger: logger) { report in
            switch report {
            case .listed(let list): handle(.replace(list.items))
            case .changed(let change): handle(change)
            case .watchEnded: break
            case .failed(let error, _):
                if (error as? StatusError)?.isNotFound == true { handle(.replace([])) }
            }
            return true
        }
    }

    /// Passes the list and then every change to `isOver`, in order, until that returns true or throws.
    /// - Parameter version: the version of a list that the caller already has, to begin with the changes after it.
    /// - Throws: the first failure of a request, unless a new list overcomes it.
    package func wait(
        from version: String? = nil,
        clock: any WallClock,
        until isOver: (Change) throws -> Bool
    ) async throws {
        var failure: (any Error)?
        try await self.follow(from: version, clock: clock, seed: 0) { report in
            do {
                switch report {
                case .listed(let list): return try !isOver(.replace(list.items))
                case .changed(let change): return try !isOver(change)
                case .failed(let error, _) where (error as? StatusError)?.isExpired != true: throw error
                case .failed, .watchEnded: return true
                }
            } catch {
                failure = error
                return false
            }
        }
        if let failure { throw failure }
    }

    /// Carries out the steps of a `Reflector` until `proceed` returns false.
    /// - Throws: only `CancellationError`.
    func follow(
        from version: String? = nil,
        clock: any WallClock,
        seed: UInt64,
        relistsIfUnserved: Bool = false,
        logger: Logger? = nil,
        proceed: (Report) -> Bool
    ) async throws {
        var reflector = Reflector(seed: seed)
        if let version { reflector.listed(resourceVersion: version) }
        var log = FeedLog(self.scope, allowsUnserved: relistsIfUnserved, logger: logger)
        defer { log.close() }
        var goesOn = true
        while goesOn {
            try Task.checkCancellation()
            let step = reflector.next(now: clock.steady())
            do {
                switch step {
                case .pause(let until):
                    try await clock.sleep(for: until - clock.steady())
                case .list:
                    let list = try await self.list()
                    reflector.listed(resourceVersion: list.resourceVersion)
                    goesOn = proceed(.listed(list))
                case .watch(let version):
                    try await self.watch(self.watchOptions(from: version, seed: seed)) { version, change in
                        if version == nil, change == nil { log.opened() } else { log.received() }
                        if let version { reflector.received(resourceVersion: version) }
                        if let change { goesOn = proceed(.changed(change)) }
                        return goesOn
                    }
                    log.received()
                    reflector.watchEnded(now: clock.steady())
                    if goesOn { goesOn = proceed(.watchEnded) }
                }
            } catch {
                try Task.checkCancellation()
                log.failed(error)
                let status = error as? StatusError
                let isExpired = status?.isExpired == true || (relistsIfUnserved && status?.isNotFound == true)
                reflector.failed(isExpired: isExpired, now: clock.steady())
                goesOn = proceed(.failed(error, whileListing: step == .list))
            }
        }
    }

    private func watchOptions(from version: String, seed: UInt64) -> WatchOptions {
        var options = WatchOptions(
            labelSelector: self.scope.labelSelector,
            fieldSelector: self.scope.fieldSelector,
            resourceVersion: version
        )
        options.timeoutSeconds = 300 + Int(seed % 300)
        return options
    }

    private func list() async throws -> ObjectList<Digest> {
        var options = ListOptions(labelSelector: self.scope.labelSelector, fieldSelector: self.scope.fieldSelector)
        options.limit = self.pageSize
        var list = try await self.page(options)
        while !list.continueToken.isEmpty {
            options.continueToken = list.continueToken
            let next = try await self.page(options)
            list.items += next.items
            list.continueToken = next.continueToken
        }
        return list
    }
}
