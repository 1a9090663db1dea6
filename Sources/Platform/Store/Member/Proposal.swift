internal import MVCC
internal import Raft

/// A command on its way through the log, with the callback that waits for its result.
///
/// The ID is written to the log with the command, so that the proposing member recognizes the entry when it is
/// committed, whichever member was the leader.
///
/// The callback is answered exactly once. If the proposal is released without an answer, because a thread ended, it
/// reports that the store has stopped.
final class Proposal: Sendable {
    typealias Answer = Result<CommandResult, StoreError>

    /// The proposal's unique ID.
    let id: UInt64
    /// The proposed command.
    let command: Command
    /// The log entry's data: the proposal ID (8 bytes, big-endian), then the encoded command.
    let data: [UInt8]
    /// The term in which this member must be the leader; nil for any leader.
    let term: Term?
    /// True while the proposal is still needed; checked before each attempt. If false, it is dropped.
    let isWanted: @Sendable () -> Bool
    private let waiting: PendingAnswer<CommandResult>

    /// The size of the ID that precedes the command in the log.
    private static let prefixBytes = 8

    /// The size of the encoded command.
    var commandBytes: Int { self.data.count - Self.prefixBytes }

    /// `respond` is called on a thread of the store's own: it must not block.
    init(
        id: UInt64,
        command: Command,
        onlyIn term: Term? = nil,
        isWanted: @escaping @Sendable () -> Bool = { true },
        respond: @escaping @Sendable (Answer) -> Void
    ) {
        var prefix: [UInt8] = []
        prefix.append(bigEndian: id)
        self.id = id
        self.command = command
        self.data = command.encoded(behind: prefix)
        self.term = term
        self.isWanted = isWanted
        self.waiting = PendingAnswer(respond)
    }

    /// Removes the callback, so that it is never called.
    func withdraw() { self.waiting.withdraw() }

    /// Answers; only the first answer counts.
    func respond(_ answer: Answer) { self.waiting.respond(answer) }

    /// Returns the proposal ID in an entry's data; 0 if there is none.
    static func id(in data: [UInt8]) -> UInt64 {
        data.count < Self.prefixBytes ? 0 : data.span.bigEndian64(at: 0)
    }

    /// The command in an entry's data.
    static func command(in data: [UInt8]) throws(MVCCError) -> Command {
        try Command(encoded: data, from: Self.prefixBytes)
    }
}
