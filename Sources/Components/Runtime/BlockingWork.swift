internal import NIOPosix

/// Runs calls that block (mounts, plugins, unpacking) on threads of their own, off the cooperative pool.
package enum BlockingWork {
    /// A thread pool for one kind of work, so that it cannot exhaust the threads of another kind. Pods are created in
    /// parallel, and most blocking calls wait for other processes.
    package struct Pool: Sendable {
        fileprivate let threads: NIOThreadPool

        private init(threads count: Int) {
            self.threads = NIOThreadPool(numberOfThreads: count)
            self.threads.start()
        }

        package static let common = Pool(threads: 16)
        /// The pool for CNI plugins, which are third-party programs and may hang for a minute.
        static let plugins = Pool(threads: 16)
        /// The pool that unpacks layers during their download. Each waits for its download, which uses other threads.
        static let arrivals = Pool(threads: 8)
    }

    /// Runs `body` on a thread of the pool and returns its result. Cancellation does not stop it.
    package static func run<Result: Sendable>(
        _ pool: Pool = .common,
        _ body: @escaping @Sendable () throws -> Result
    ) async throws -> Result {
        try await pool.threads.runIfActive(body)
    }
}
