internal import NIOPosix

/// Runs calls that block (mounts, plugins, unpacking) on threads of their own, off the cooperative pool.
enum BlockingWork {
    /// Threads that work of one kind shares, so that it can use up no other's. Pods are made in parallel, and most of
    /// what blocks waits for other processes.
    struct Pool: Sendable {
        fileprivate let threads: NIOThreadPool

        private init(threads count: Int) {
            self.threads = NIOThreadPool(numberOfThreads: count)
            self.threads.start()
        }

        static let common = Pool(threads: 16)
        /// For CNI plugins: programs of others, which may hang for a minute.
        static let plugins = Pool(threads: 16)
        /// For layers that are unpacked while they come: each waits for its download, which writes on other threads.
        static let arrivals = Pool(threads: 8)
    }

    /// The result of the body, which runs on another thread; cancelling does not stop it.
    static func run<Result: Sendable>(
        _ pool: Pool = .common,
        _ body: @escaping @Sendable () throws -> Result
    ) async throws -> Result {
        try await pool.threads.runIfActive(body)
    }
}
