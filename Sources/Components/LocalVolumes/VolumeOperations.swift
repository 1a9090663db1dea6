internal import Linux
internal import NIOPosix
internal import RPC
internal import Synchronization

/// Runs volume operations on dedicated threads. A second operation on an item fails with `Aborted`, as CSI specifies,
/// so a caller that times out retries until a long copy has ended.
///
/// State: `Mutex`.
final class VolumeOperations: Sendable {
    /// The limit on copies and deletions. They may take hours, so one thread is kept free for starting pods.
    private static let lengthyMax = 3

    private struct State {
        var written: Set<VolumeStoreItem> = []
        /// The items that are being read, with one entry per reader.
        var read: [VolumeStoreItem] = []
        var lengthy = 0
    }

    /// Started at first use: most nodes never have a volume.
    private static let threads: NIOThreadPool = {
        let threads = NIOThreadPool(numberOfThreads: VolumeOperations.lengthyMax + 1)
        threads.start()
        return threads
    }()

    private let state = Mutex(State())

    /// Runs a blocking operation. Throws `GRPCStatus`.
    /// - Parameters:
    ///   - written: the item that it makes, changes or removes.
    ///   - read: the item that must stay meanwhile.
    func run<T: Sendable>(
        writing written: VolumeStoreItem? = nil,
        reading read: VolumeStoreItem? = nil,
        isLengthy: Bool = false,
        _ body: @escaping @Sendable () throws -> T
    ) async throws -> T {
        try self.state.withLock { state in
            if let written, state.written.contains(written) || state.read.contains(written) {
                throw Self.pending(written)
            }
            if let read, state.written.contains(read) { throw Self.pending(read) }
            guard !isLengthy || state.lengthy < Self.lengthyMax else {
                throw GRPCStatus(.aborted, "\(state.lengthy) copies and deletions are under way")
            }
            if let written { state.written.insert(written) }
            if let read { state.read.append(read) }
            if isLengthy { state.lengthy += 1 }
        }
        defer { self.end(written: written, read: read, isLengthy: isLengthy) }
        do {
            return try await Self.threads.runIfActive(body)
        } catch let error as SyscallError {
            throw GRPCStatus(error.isForLackOfSpace ? .resourceExhausted : .internal, "\(error)")
        }
    }

    private func end(written: VolumeStoreItem?, read: VolumeStoreItem?, isLengthy: Bool) {
        self.state.withLock { state in
            if let written { state.written.remove(written) }
            if let place = state.read.firstIndex(where: { $0 == read }) { state.read.remove(at: place) }
            if isLengthy { state.lengthy -= 1 }
        }
    }

    private static func pending(_ item: VolumeStoreItem) -> GRPCStatus {
        GRPCStatus(.aborted, "an operation on \(item.title) is under way")
    }
}
