/// Runs the kubelet's `BlockingWork`. Calls that belong to no pod use the kubelet's own pool, so that they never wait
/// for a runtime in the same process.
enum FileThreads {
    private static let pool = BlockingWork.Pool("kubelet", threadsMax: 8)

    static func run<T: Sendable>(_ body: @escaping @Sendable () throws -> T) async throws -> T {
        try await BlockingWork.run(Self.pool, body)
    }
}
