import Raft
import TestSupport
import Testing

struct RaftTranscriptTests {
    @Test(arguments: try Transcript.all()) func plays(_ transcript: Transcript) async throws {
        var cluster = ScriptedCluster()
        try await transcript.play { try cluster.execute($0) }
    }
}

/// Members on a network that moves only when told to. The output is every `Ready`, in the order of its work; a message
/// is shown when it is sent. `4@2` is entry 4 of term 2. An election timeout is 3 ticks, a heartbeat interval 1.
///
///     cluster 1 2 3 [learners=4] [spare=5] [leader=1] [LIMIT=n]   starts over; `leader` is elected unseen
///     deliver 2 3    these receive what is on its way to them     settle [quietly]   until nothing is on its way
///     drop 2         these lose it                                isolate 1 2, heal  a partition, and its end
///     delay 2        it is set aside until `release`              status             roles and logs
///
/// All other commands go to the `ScriptedMember` that their first word names.
private struct ScriptedCluster {
    private var members: [ScriptedMember] = []
    private var inTransit: [RaftMessage] = []
    private var delayed: [RaftMessage] = []
    private var isolated: [NodeID] = []

    mutating func execute(_ command: Transcript.Command) throws -> [String] {
        let ids = command.words.compactMap { UInt64($0).map(NodeID.init) }
        switch command.name {
        case "cluster": try self.start(voters: ids, command)
        case "deliver": return try self.deliver(self.take(for: ids))
        case "drop": _ = try self.take(for: ids)
        case "delay": self.delayed += try self.take(for: ids)
        case "release":
            self.inTransit = self.inTransit + self.delayed
            self.delayed = []
        case "isolate": self.isolated = ids
        case "heal": self.isolated = []
        case "status": return self.members.map(\.status)
        case "settle":
            let lines = try self.settle()
            return command.words == ["quietly"] ? self.members.map(\.status) : lines
        default:
            let member = try self.member(NodeID(command.word(0, as: UInt64.self)))
            return try member.execute(command) + self.work(member)
        }
        return []
    }

    private mutating func start(voters: [NodeID], _ command: Transcript.Command) throws {
        self = ScriptedCluster()
        let membership = Membership(voters: voters, learners: command.members("learners"))
        for id in membership.all + command.members("spare") {
            var settings = RaftSettings(id: id, seed: 1)
            settings.electionTicks = 3
            let limits: [String: WritableKeyPath<RaftSettings, Int>] = [
                "in-flight": \.inFlightMax, "in-flight-bytes": \.inFlightBytesMax, "message-bytes": \.messageBytesMax,
                "uncommitted-bytes": \.uncommittedBytesMax, "apply-bytes": \.applyBytesMax, "reads": \.readsWaitingMax,
            ]
            for (name, limit) in limits {
                if let value = try command.option(name, as: Int.self) { settings[keyPath: limit] = value }
            }
            let known = membership.contains(id) ? membership : Membership(voters: [])
            self.members.append(try ScriptedMember(settings, membership: known))
        }
        guard let leader = try command.members("leader").first.map(self.member) else { return }
        leader.node.campaign()
        _ = try self.work(leader) + self.settle()
    }

    private func member(_ id: NodeID) throws -> ScriptedMember {
        try #require(self.members.first { $0.node.id == id })
    }

    private mutating func take(for ids: [NodeID]) throws -> [RaftMessage] {
        let taken = self.inTransit.filter { ids.contains($0.to) }
        guard !taken.isEmpty else { throw Transcript.Failure("nothing is on its way to \(ids)") }
        self.inTransit.removeAll { ids.contains($0.to) }
        return taken
    }

    private mutating func deliver(_ messages: [RaftMessage]) throws -> [String] {
        try messages.flatMap { message in
            let member = try self.member(message.to)
            try member.node.step(message)
            return self.work(member)
        }
    }

    private mutating func settle() throws -> [String] {
        var lines: [String] = []
        while !self.inTransit.isEmpty {
            guard lines.count < 1000 else { throw Transcript.Failure("the members talk without end") }
            lines += try self.deliver([self.inTransit.removeFirst()])
        }
        return lines
    }

    private mutating func work(_ member: ScriptedMember) -> [String] {
        member.work { message in
            let arrives = self.isolated.contains(message.from) == self.isolated.contains(message.to)
            if arrives { self.inTransit.append(message) }
            return "-> \(message.to) term \(message.term): \(message.body.text)\(arrives ? "" : " (lost)")"
        }
    }
}

extension Transcript.Command {
    /// The members that an option lists, with commas between them.
    func members(_ key: String) -> [NodeID] { self.numbers(key).map(NodeID.init) }

    func numbers(_ key: String) -> [UInt64] {
        self.options[key, default: ""].split(separator: ",").compactMap { UInt64($0) }
    }
}
