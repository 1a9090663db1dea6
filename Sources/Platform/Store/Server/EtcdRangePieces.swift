internal import NIOCore
internal import RPC
internal import Storage
internal import Synchronization

/// A large range response that is built piece by piece as the client reads it, in a small, constant amount of memory.
///
/// The view of the values stays open meanwhile, and keeps old pages of the state from being reused. A client that takes
/// too long gets the rest from a copy; see `letGo`.
final class EtcdRangePieces: Sendable {
    /// The maximum time that the view stays open.
    static let viewTimeout = Duration.seconds(1)
    /// The chunk size, unless a single value is larger.
    private static let pieceBytes = 120 * 1024

    // SAFETY: one thread at a time uses the view and what lies in it, which is all that they ask for.
    private struct State: @unchecked Sendable {
        var view: KeyspaceView?
        var values: EtcdStoredValues
        var head: ByteBuffer?
        var tail: ByteBuffer?
        /// The pieces copied by `letGo`, in reverse order.
        var copies: [ByteBuffer] = []

        /// Returns the next piece of values; nil after the last, or after a read error, which truncates the response.
        mutating func nextValues() -> ByteBuffer? {
            guard let view = self.view else { return nil }
            let count = self.values.prefixCount(upTo: EtcdRangePieces.pieceBytes)
            guard count > 0 else { return nil }
            var piece = ByteBufferAllocator().buffer(capacity: count)
            piece.writeWithUnsafeMutableBytes(minimumWritableBytes: count) { bytes in
                self.values.write(first: count, into: UnsafeMutableRawBufferPointer(rebasing: bytes[..<count]))
                return count
            }
            guard view.isIntact else {
                self.view = nil
                self.tail = nil
                return nil
            }
            return piece
        }
    }

    private let state: Mutex<State>

    /// An answer of `head`, which begins with the prefix of the whole message, the values of a view, and `tail`.
    init(_ view: KeyspaceView, _ values: EtcdStoredValues, head: ByteBuffer, tail: ByteBuffer) {
        self.state = Mutex(State(view: view, values: values, head: head, tail: tail))
    }

    /// The next piece; nil after the last.
    func next() -> ByteBuffer? {
        self.state.withLock { state in
            if let head = state.head.take() { return head }
            if let copy = state.copies.popLast() { return copy }
            if let piece = state.nextValues() { return piece }
            state.view = nil
            return state.tail.take()
        }
    }

    /// Copies what is left of the values, and closes the view.
    func letGo() {
        self.state.withLock { state in
            guard state.view != nil else { return }
            var copies: [ByteBuffer] = []
            while let piece = state.nextValues() { copies.append(piece) }
            state.copies = copies.reversed()
            state.view = nil
        }
    }
}
