import MVCC
import TestSupport

// Requests as the transcripts spell them.
extension Transcript.Command {
    /// The lease, member or revision that the first word names.
    var id: Int64 {
        get throws { try self.word(0, as: Int64.self) }
    }

    func has(_ flag: String) -> Bool { self.words.contains(flag) }
    func number(_ key: String) throws -> Int64 { try self.option(key, as: Int64.self) ?? 0 }
    func limit(_ key: String) throws -> Int { try self.option(key, as: Int.self) ?? .max }

    func range(_ index: Int) throws -> KeyRange {
        let word = try self.utf8(index)
        if word.last == UInt8(ascii: "*") { return KeyRange(prefix: word.dropLast()) }
        let (key, end) = try self.bounds(index)
        return KeyRange(key: key, rangeEnd: end)
    }

    /// etcd's `key` and `range_end`.
    fileprivate func bounds(_ index: Int) throws -> (key: [UInt8], end: [UInt8]) {
        let word = try self.utf8(index)
        guard let dots = word.firstRange(of: "..".utf8) else { return (word, []) }
        return (Array(word[..<dots.lowerBound]), dots.upperBound == word.count ? [0] : Array(word[dots.upperBound...]))
    }

    fileprivate func utf8(_ index: Int) throws -> [UInt8] { Array(try self.word(index, as: String.self).utf8) }

    fileprivate func choose<T>(_ word: String, from choices: [String: T]) throws -> T {
        guard let choice = choices[word] else {
            throw Transcript.Failure("\(word) is none of \(choices.keys.sorted())")
        }
        return choice
    }
}

extension RangeQuery {
    init(_ command: Transcript.Command) throws {
        try self.init(command.range(0), limit: command.number("limit"), revision: command.number("rev"))
        self.sortTarget = try command.choose(
            command.options["sort"] ?? "key",
            from: ["key": .key, "version": .version, "create": .createRevision, "mod": .modRevision, "value": .value]
        )
        self.sortOrder = command.has("descend") ? .descending : command.has("ascend") ? .ascending : .none
        self.keysOnly = command.has("keys-only")
        self.countOnly = command.has("count-only")
        self.minModRevision = try command.number("min-mod")
        self.maxModRevision = try command.number("max-mod")
        self.minCreateRevision = try command.number("min-create")
        self.maxCreateRevision = try command.number("max-create")
    }
}

extension PutOperation {
    init(_ command: Transcript.Command) throws {
        try self.init(key: command.utf8(0), value: command.utf8(1), lease: command.number("lease"))
        self.wantsPrevious = command.has("prev-kv")
        self.ignoresValue = command.has("ignore-value")
        self.ignoresLease = command.has("ignore-lease")
    }
}

extension Comparison {
    /// `if KEYS TARGET is|not|<|> OPERAND`
    init(_ command: Transcript.Command) throws {
        let relations: [String: Relation] = ["is": .equal, "not": .notEqual, "<": .less, ">": .greater]
        let operand: Operand =
            switch try command.word(1, as: String.self) {
            case "value": .value(try command.utf8(3))
            case "version": .version(try command.word(3, as: Int64.self))
            case "create": .createRevision(try command.word(3, as: Int64.self))
            case "mod": .modRevision(try command.word(3, as: Int64.self))
            case "lease": .lease(try command.word(3, as: Int64.self))
            default: throw command.notUnderstood
            }
        try self.init(command.range(0), command.choose(command.word(2), from: relations), operand)
    }
}

extension Command {
    init(_ command: Transcript.Command) throws {
        let alarms: [String: Alarm.Kind] = ["NOSPACE": .noSpace, "CORRUPT": .corrupt]
        switch command.name {
        case "compact": self = .compact(try command.id)
        case "grant": self = try .grantLease(id: command.id, timeToLive: command.number("ttl"))
        case "revoke": self = .revokeLease(id: try command.id)
        case "checkpoint":
            self = try .checkpointLeases([LeaseCheckpoint(id: command.id, remaining: command.number("left"))])
        case "alarm":
            self = try .alarm(.activate(Alarm(command.choose(command.word(1), from: alarms), of: UInt64(command.id))))
        case "disarm": self = try .alarm(.deactivate(member: UInt64(command.id), kind: alarms[command.word(1)]))
        default: self = .auth(try AuthChange(command))
        }
    }
}

extension AuthChange {
    fileprivate init(_ command: Transcript.Command) throws {
        switch command.name {
        case "auth-enable": self = .enable
        case "auth-disable": self = .disable
        case "user-add": self = .addUser(name: try command.word(0), passwordHash: [1], hasNoPassword: false)
        case "user-delete": self = .deleteUser(try command.word(0))
        case "user-passwd": self = .changePassword(user: try command.word(0), passwordHash: [2])
        case "user-grant": self = try .grantRole(user: command.word(0), role: command.word(1))
        case "user-revoke": self = try .revokeRole(user: command.word(0), role: command.word(1))
        case "role-add": self = .addRole(try command.word(0))
        case "role-delete": self = .deleteRole(try command.word(0))
        case "role-grant":
            let kinds: [String: AuthPermission.Kind] = ["read": .read, "write": .write, "readwrite": .readWrite]
            let (key, end) = try command.bounds(2)
            let kind = try command.choose(command.word(1), from: kinds)
            self = .grantPermission(role: try command.word(0), AuthPermission(kind, key: key, rangeEnd: end))
        case "role-revoke":
            let (key, end) = try command.bounds(1)
            self = .revokePermission(role: try command.word(0), key: key, rangeEnd: end)
        default: throw command.notUnderstood
        }
    }
}
