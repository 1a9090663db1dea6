package import Core
internal import Dispatch
internal import Glibc
internal import Linux

/// Follows files and directories through inotify(7), so that nothing is polled while nothing changes.
package struct FileWatcher: Sendable {
    /// The reason for a look.
    private enum Cause { case change, resync }

    /// The pause after a change, in which a writer can finish and further changes are gathered.
    private static let settlingTime = Duration.milliseconds(250)
    /// The interval of looks for changes that inotify does not report: mounts, and writes by other machines.
    private static let resyncInterval = Duration.seconds(30)
    private static let events = UInt32(IN_CREATE | IN_DELETE | IN_MOVED_FROM | IN_MOVED_TO | IN_CLOSE_WRITE)

    /// The inotify instance; nil if `fs.inotify.max_user_instances` was reached.
    private let inotify: Descriptor?

    /// Calls `look` at once and after changes to the paths that it has added, until the task is cancelled.
    /// - Parameter look: returns true if it has nothing to do before the next change; else it is called again after
    ///   `pollInterval`.
    package static func run(
        pollInterval: Duration,
        clock: any WallClock,
        look: (FileWatcher) async -> Bool
    ) async {
        let number = inotify_init1(O_CLOEXEC | O_NONBLOCK)
        let watcher = FileWatcher(inotify: number < 0 ? nil : Descriptor(takingOwnership: number))
        let (causes, cause) = AsyncStream.makeStream(of: Cause.self, bufferingPolicy: .bufferingOldest(1))
        let source = watcher.inotify.map { Self.source(reading: $0, into: cause) }
        defer { source?.cancel() }
        await withDiscardingTaskGroup { group in
            group.addTask {
                while (try? await clock.tick(every: Self.resyncInterval)) != nil { cause.yield(.resync) }
            }
            while !Task.isCancelled {
                if await !look(watcher) {
                    try? await clock.sleep(for: pollInterval)
                } else if await causes.first(where: { _ in true }) == .change {
                    try? await clock.sleep(for: Self.settlingTime)
                }
            }
        }
    }

    /// Watches a file, or the entries of a directory, following symbolic links. To miss no change, add a path each
    /// time before reading it.
    /// - Returns: false if the path cannot be watched and must be polled.
    package func add(_ path: String) -> Bool {
        self.inotify.map { inotify_add_watch($0.number, path, Self.events) >= 0 } ?? false
    }

    private static func source(
        reading inotify: Descriptor,
        into cause: AsyncStream<Cause>.Continuation
    ) -> any DispatchSourceRead {
        let source = DispatchSource.makeReadSource(fileDescriptor: inotify.number)
        source.setEventHandler {
            withUnsafeTemporaryAllocation(byteCount: 4096, alignment: 8) { _ = try? inotify.read(into: $0) }
            cause.yield(.change)
        }
        // The descriptor must stay open until Dispatch has let go of it.
        source.setCancelHandler { withExtendedLifetime(inotify) {} }
        source.activate()
        return source
    }
}
