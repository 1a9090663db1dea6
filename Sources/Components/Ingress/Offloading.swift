internal import NIOCore
internal import NIOPosix

/// Runs work that blocks, or that computes for long, outside the cooperative thread pool.
func offloaded<Result: Sendable>(_ body: @escaping @Sendable () throws -> Result) async throws -> Result {
    try await NIOThreadPool.singleton.runIfActive(body)
}
