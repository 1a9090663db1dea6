/// The kubelet's `BlockingWork`. The node's part of it has a pool of its own, so that it never waits for a runtime in
/// the same process to unpack images.
enum FileThreads {
    private static let pool = BlockingWork.Pool("kubelet", threadsMax: 8)

    static func run<T: Sendable>(_ body: @escaping @Sendable () throws -> T) async throws -> T {
        try await BlockingWork.run(Self.pool, body)
    }
}
