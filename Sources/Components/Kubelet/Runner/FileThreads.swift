internal import NIOPosix

/// Runs blocking work (files, mounts) on a dedicated thread pool. The pool is not limited to the number of CPUs,
/// because a thread that waits for a disk or another machine must not hold up the others.
enum FileThreads {
    private static let threads: NIOThreadPool = {
        let threads = NIOThreadPool(numberOfThreads: 8)
        threads.start()
        return threads
    }()

    static func run<T: Sendable>(_ body: @escaping @Sendable () throws -> T) async throws -> T {
        try await self.threads.runIfActive(body)
    }
}
