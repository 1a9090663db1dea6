internal import MVCC
internal import Synchronization

/// The corruption found while reading a state. Reading a damaged piece fails with its name, and each is reported once.
package final class DamageReport: Sendable {
    /// Something that has a checksum of its own.
    enum Piece: Hashable {
        case record(Revision)
        case head([UInt8])
    }

    /// A description of a damaged piece.
    struct Finding {
        var message: String
        /// The key whose present value was lost with the piece; nil for an older version.
        var key: [UInt8]?
    }

    private struct State {
        var known: [Piece: Finding] = [:]
        var tell: @Sendable (_ message: String) -> Void = { _ in }
    }

    /// The maximum number of pieces tracked.
    private static let knownMax = 1_000

    private let path: String
    private let state = Mutex(State())

    init(path: String) {
        self.path = path
    }

    /// The damage that was found, by piece.
    var findings: [Piece: Finding] { self.state.withLock { $0.known } }

    /// Sets the callback for newly found damage. It runs on the reader's thread and must not block.
    package func handle(by tell: @escaping @Sendable (_ message: String) -> Void) {
        self.state.withLock { $0.tell = tell }
    }

    /// Records a damaged piece and returns the error for reading it. `describe` is called only for a new piece.
    func refuse(_ piece: Piece, _ describe: () -> Finding) -> MVCCError {
        let (known, isFull) = self.state.withLock { ($0.known[piece], $0.known.count >= Self.knownMax) }
        if let known { return MVCCError(.damaged, known.message) }
        guard !isFull else { return MVCCError(.damaged, "\(self.path): too many damaged records to list") }
        let finding = describe()
        let message = "\(self.path): \(finding.message)"
        let tell = self.state.withLock { state in
            state.known.updateValue(Finding(message: message, key: finding.key), forKey: piece) == nil
                ? state.tell : { _ in }
        }
        tell(message)
        return MVCCError(.damaged, message)
    }

    /// Forgets a piece that was repaired or removed.
    func forget(_ piece: Piece) {
        self.state.withLock { _ = $0.known.removeValue(forKey: piece) }
    }
}
