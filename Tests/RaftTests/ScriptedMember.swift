import Raft
import TestSupport

/// A member of a transcript's cluster: a node, its disk, and a state machine that is as durable as the log.
final class ScriptedMember {
    var node: RaftNode
    private let settings: RaftSettings
    private var hardState = HardState()
    private var base = (index: LogIndex.zero, term: Term(0))
    private var entries: [LogEntry] = []
    private var applied: LogSnapshot
    /// A stalled disk finishes no write: its `Ready` stays `unwritten`.
    private var isStalled = false
    private var unwritten: Ready?
    private var shownRole = ""

    init(_ settings: RaftSettings, membership: Membership) throws {
        self.settings = settings
        self.node = try RaftNode(settings: settings, membership: membership)
        self.applied = LogSnapshot(index: .zero, term: Term(0), membership: membership, data: [])
        self.shownRole = self.role
    }

    private var role: String {
        let leader = self.node.isLeader ? nil : self.node.leader.map { " of \($0)" }
        return "is \(self.node.role)\(leader ?? "") in term \(self.node.term)"
    }

    /// The log is shown as in the paper's figures: by the term of each entry.
    var status: String {
        let base = self.base.index == .zero ? "" : "\(self.base.index)@\(self.base.term)+"
        return "\(self.node.id) \(self.role), log \(base)\(self.entries.map(\.term)), "
            + "commit \(self.node.commitIndex), \(self.node.membership.text)"
    }

    func execute(_ command: Transcript.Command) throws -> [String] {
        func number() throws -> UInt64 { try command.word(1, as: UInt64.self) }
        do {
            switch command.name {
            case "campaign": self.node.campaign()
            case "tick": for _ in 0..<(try command.option("times", as: Int.self) ?? 1) { self.node.tick() }
            case "propose":
                let dropped = command.words.dropFirst().filter { self.node.propose(Array($0.utf8)) == .dropped }
                return dropped.map { "dropped: \($0)" }
            case "read": return self.node.read(try number()) ? [] : ["refused"]
            case "change":
                let target = Membership(voters: command.members("voters"), learners: command.members("learners"))
                _ = try self.node.propose(membership: target, context: [])
            case "transfer": try self.node.transferLeadership(to: NodeID(number()))
            case "unreachable": self.node.peerUnreachable(NodeID(try number()))
            case "snapshot": self.node.sendSnapshot(self.applied, to: NodeID(try number()))
            case "snapshot-delivered": self.node.snapshotDelivered(to: NodeID(try number()))
            case "snapshot-failed": self.node.snapshotFailed(for: NodeID(try number()))
            case "progress": return self.node.membership.all.compactMap(self.progress)
            case "compact":
                self.node.compact(through: self.applied.index)
                self.base = (self.applied.index, self.applied.term)
                self.entries.removeAll { $0.index <= self.applied.index }
            case "stall": self.isStalled = true
            case "resume": self.isStalled = false
            case "restart": try self.restart(command)
            default: throw command.notUnderstood
            }
            return []
        } catch let error as RaftRequestError {
            return ["refused: \(error.code)"]
        } catch let error as RaftError {
            return ["\(error.code): \(error.message)"]
        }
    }

    private func progress(of peer: NodeID) -> String? {
        self.node.progress(of: peer).map {
            "\($0.isLearner ? "learner" : "voter") \(peer) matches \($0.matchIndex), "
                + ($0.isActive ? "active" : "silent")
        }
    }

    /// Starts from the disk, on which the options `log`, `term`, `commit` and `applied` are put first.
    private func restart(_ command: Transcript.Command) throws {
        if let lastTerm = command.numbers("log").last {
            self.entries = zip(1..., command.numbers("log")).map {
                LogEntry(term: Term($1), index: LogIndex($0), data: [])
            }
            self.hardState = HardState(term: Term(lastTerm))
        }
        if let term = command.numbers("term").first { self.hardState.term = Term(term) }
        if let index = command.numbers("commit").first { self.hardState.commitIndex = LogIndex(index) }
        if let index = command.numbers("applied").first { self.applied.index = LogIndex(index) }
        self.node = try RaftNode(
            settings: self.settings,
            membership: self.applied.membership,
            hardState: self.hardState,
            base: self.base,
            entries: self.entries,
            appliedIndex: self.applied.index
        )
        self.shownRole = self.role
        self.unwritten = nil
        self.isStalled = false
    }

    /// Does all that the node asks for, and tells it. `send` takes a message and returns its line.
    func work(send: (RaftMessage) -> String) -> [String] {
        var lines: [String] = []
        while true {
            var ready = self.unwritten.take() ?? self.node.ready()
            if self.role != self.shownRole { lines.append(self.role) }
            self.shownRole = self.role
            if ready.isEmpty { break }
            lines += ready.earlyMessages.map(send)
            if self.isStalled, ready.mustSync {
                ready.earlyMessages = []
                self.unwritten = ready
                break
            }
            lines += self.persist(ready)
            lines += ready.messages.map(send)
            lines += self.apply(ready.committed)
            lines += ready.reads.map { "serves read \($0.id) at \($0.index)" }
            lines += ready.abandonedReads.map { "abandons read \($0)" }
            lines += ready.snapshotsWanted.map { "wants a snapshot for \($0)" }
            self.node.advance(ready)
        }
        return lines.map { "\(self.node.id) \($0)" }
    }

    /// Shows only what is synced: a commit index is written without, and shows in what is applied.
    private func persist(_ ready: Ready) -> [String] {
        var parts: [String] = []
        if let snapshot = ready.snapshot {
            self.applied = snapshot
            self.base = (snapshot.index, snapshot.term)
            self.entries = []
            parts.append("snapshot \(snapshot.index)@\(snapshot.term)")
        }
        if let state = ready.hardState {
            if state.term != self.hardState.term { parts.append("term \(state.term)") }
            if let vote = state.vote, (state.term, vote) != (self.hardState.term, self.hardState.vote) {
                parts.append("vote for \(vote)")
            }
            self.hardState = state
        }
        if let first = ready.entries.first {
            self.entries = self.entries.filter { $0.index < first.index } + ready.entries
            parts.append(ready.entries.text)
        }
        return ready.mustSync ? ["syncs \(parts.joined(separator: ", "))"] : []
    }

    private func apply(_ entries: [LogEntry]) -> [String] {
        for entry in entries {
            self.applied.index = entry.index
            self.applied.term = entry.term
            if let change = entry.membershipChange { self.applied.membership = change.membership }
        }
        return entries.isEmpty ? [] : ["applies \(entries.text)"]
    }
}

extension Membership {
    fileprivate var text: String {
        [("voters", self.voters), ("outgoing", self.outgoing), ("learners", self.learners)]
            .filter { $0 == "voters" || !$1.isEmpty }
            .map { "\($0)=\($1.map(\.description).joined(separator: ","))" }.joined(separator: " ")
    }
}

extension [LogEntry] {
    fileprivate var text: String {
        let entries = self.map { entry in
            let content = entry.membershipChange?.membership.text ?? String(decoding: entry.data, as: UTF8.self)
            return "\(entry.index)@\(entry.term)\(content.isEmpty ? "" : " ")\(content)"
        }
        return "[\(entries.joined(separator: ", "))]"
    }
}

extension RaftMessage.Body {
    var text: String {
        switch self {
        case .voteRequest(let index, let term, let isPreVote, let isForced):
            "\(isForced ? "forced " : "")\(isPreVote ? "pre-vote" : "vote")? last \(index)@\(term)"
        case .voteResponse(let granted, let isPreVote):
            "\(isPreVote ? "pre-vote" : "vote") \(granted ? "granted" : "denied")"
        case .append(let index, let term, let entries, let commit):
            "append \(entries.text) after \(index)@\(term), commit \(commit)"
        case .appendAccepted(let index): "accepted \(index)"
        case .appendRejected(let index, let hint): "rejected \(index), hint \(hint)"
        case .heartbeat(let commit, let round): "heartbeat \(round), commit \(commit)"
        case .heartbeatResponse(let round): "heard \(round)"
        case .snapshot(let snapshot): "snapshot \(snapshot.index)@\(snapshot.term) \(snapshot.membership.text)"
        case .proposal(let commands): "propose \(commands.map { String(decoding: $0, as: UTF8.self) })"
        case .readRequest(let id): "read \(id)?"
        case .readResponse(let id, let index): "read \(id) \(index.map { "at \($0)" } ?? "refused")"
        case .timeoutNow: "timeout now"
        }
    }
}
