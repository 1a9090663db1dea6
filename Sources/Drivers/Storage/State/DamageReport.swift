internal import MVCC
internal import Synchronization

/// The corruption found while reading a state: each damaged piece is refused by name and reported once.
package final class DamageReport: Sendable {
    /// Something that has a checksum of its own.
    enum Piece: Hashable {
        case record(Revision)
        case head([UInt8])
    }

    private struct State {
        var known: [Piece: String] = [:]
        var tell: @Sendable (_ message: String) -> Void = { _ in }
    }

    /// The maximum number of pieces tracked.
    private static let knownMax = 1_000

    private let path: String
    private let state = Mutex(State())

    init(path: String) {
        self.path = path
    }

    /// The pieces that were found damaged.
    var pieces: [Piece] { self.state.withLock { Array($0.known.keys) } }

    /// Calls `tell` from now on for each piece that is found, on the reader's thread: it must not block.
    package func handle(by tell: @escaping @Sendable (_ message: String) -> Void) {
        self.state.withLock { $0.tell = tell }
    }

    /// Returns the error that refuses a piece. `describe` says what it is, and is asked when it is found.
    func refuse(_ piece: Piece, _ describe: () -> String) -> MVCCError {
        let (known, isFull) = self.state.withLock { ($0.known[piece], $0.known.count >= Self.knownMax) }
        if let known { return MVCCError(.damaged, known) }
        guard !isFull else { return MVCCError(.damaged, "\(self.path): too many damaged records to list") }
        let message = "\(self.path): \(describe())"
        let tell = self.state.withLock { state in
            state.known.updateValue(message, forKey: piece) == nil ? state.tell : { _ in }
        }
        tell(message)
        return MVCCError(.damaged, message)
    }

    /// A piece is whole again, or gone.
    func forget(_ piece: Piece) {
        self.state.withLock { _ = $0.known.removeValue(forKey: piece) }
    }
}
