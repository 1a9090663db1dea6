/// The one loop that lists a collection, watches it, resumes the watch, and lists again if its history is gone.
///
/// It has no cache: informers fill theirs from it. Use it directly to wait for something, or to keep a digest of
/// objects that are too many to hold.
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

    /// Returns the next event of a watch, which is a bookmark if it has no change; nil at the end of the watch.
    typealias Events = () async throws -> (version: String?, change: Change?)?

    let scope: InformerScope
    /// The number of objects on a page of the list; 0 for all at once.
    let pageSize: Int
    let page: @Sendable (ListOptions) async throws -> ObjectList<Digest>
    let watch: @Sendable (WatchOptions) async throws -> Events

    /// Passes the list and then every change to `handle`, in order, until cancelled. Failures are retried with backoff.
    /// A resource that is not served counts as empty.
    package func run(clock: any WallClock, seed: UInt64, logger: Logger, handle: (Change) -> Void) async throws {
        let cursor = Cursor(self, clock: clock, seed: seed, allowsUnserved: true, logger: logger)
        try await Loop.run(self.scope.loopName) {
            while true {
                switch try await cursor.next() {
                case .listed(let list): handle(.replace(list.items))
                case .changed(let change): handle(change)
                case .watchEnded: break
                case .failed(let error, _):
                    if (error as? StatusError)?.isNotFound == true { handle(.replace([])) }
                }
            }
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
        let cursor = Cursor(self, from: version, clock: clock, seed: 0)
        while true {
            switch try await cursor.next() {
            case .listed(let list): if try isOver(.replace(list.items)) { return }
            case .changed(let change): if try isOver(change) { return }
            case .failed(let error, _) where (error as? StatusError)?.isExpired != true: throw error
            case .failed, .watchEnded: break
            }
        }
    }

    func watchOptions(from version: String, seed: UInt64) -> WatchOptions {
        var options = WatchOptions(
            labelSelector: self.scope.labelSelector,
            fieldSelector: self.scope.fieldSelector,
            resourceVersion: version
        )
        options.timeoutSeconds = 300 + Int(seed % 300)
        return options
    }

    /// Lists the collection once, page by page.
    /// - Throws: the first failure of a request.
    package func list() async throws -> ObjectList<Digest> {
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
