internal import Core
internal import DNSMessages

/// A `template` plugin of a Corefile, as far as it gives addresses, an alias or a response code.
struct AnswerTemplate: Equatable, Sendable {
    /// The answer to one query.
    struct Answer {
        var code: DNSResponseCode
        var addresses: [(address: IPAddress, seconds: UInt32)] = []
        var alias: (name: WireName, seconds: UInt32)?
    }

    /// A record for the name that was asked for. Its data may have the placeholders of `NamePattern`.
    private struct Record: Equatable, Sendable {
        var isAlias: Bool
        var seconds: UInt32
        var data: String
    }

    private static let types: [String: DNSType] = ["A": .a, "AAAA": .aaaa, "CNAME": .cname, "ANY": .any]
    private static let codes: [String: DNSResponseCode] = [
        "NOERROR": .noError, "NXDOMAIN": .nameError, "SERVFAIL": .serverFailure, "REFUSED": .refused,
    ]

    private let type: DNSType
    private let zones: [WireName]
    private var patterns: [NamePattern] = []
    private var records: [Record] = []
    private var code = DNSResponseCode.noError
    private var fallsThrough = false

    /// Reads `template CLASS TYPE [ZONE…]` with its block.
    /// - Parameter zones: those of its server block.
    /// - Throws: the line that is not supported. Half a template would give wrong answers.
    init(_ plugin: CorefileDirective, zones: [WireName]) throws(CorefileDirective) {
        let words = plugin.arguments
        let named = words.dropFirst(2).compactMap { WireName($0) }
        guard words.count == 2 + named.count, ["IN", "ANY"].contains(words[0]), let type = Self.types[words[1]] else {
            throw plugin
        }
        self.type = type
        self.zones = named.isEmpty ? zones : named
        for option in plugin.block where !self.read(option) { throw option }
    }

    private mutating func read(_ option: CorefileDirective) -> Bool {
        let words = option.arguments.map(CorefileDirective.unquoted)
        switch option.name {
        case "match":
            let patterns = words.compactMap { NamePattern($0) }
            self.patterns += patterns
            return patterns.count == words.count
        case "answer":
            let records = words.compactMap(Self.record)
            self.records += records
            return records.count == words.count
        case "rcode":
            guard let code = Self.codes[words.joined()] else { return false }
            self.code = code
            return true
        case "fallthrough":
            self.fallsThrough = true
            return words.isEmpty
        default: return option.name == "upstream"
        }
    }

    /// Reads `{{ .Name }} 60 IN A 10.0.0.{{ .Group.last }}`.
    private static func record(_ text: String) -> Record? {
        let actions = text.parts("{{").map { part -> String in
            guard case (let action, let rest?) = part.cut(at: "}}") else { return part }
            let words = action.parts(" ")
            if words.count == 3, words.starts(with: ["index", ".Match"]) { return "{\(words[2])}" + rest }
            return "{\(words.joined().trimmingPrefix(".Group."))}" + rest
        }
        let fields = actions.joined().parts(" ").filter { $0 != "IN" }
        guard fields.count == 4, fields[0] == "{.Name}", let seconds = UInt32(fields[1]), !fields[3].contains("{."),
            let type = Self.types[fields[2]], type != .any
        else { return nil }
        return Record(isAlias: type == .cname, seconds: seconds, data: fields[3])
    }

    /// Returns the answer to a question; nil if it is left to the other plugins.
    func answer(_ name: WireName, type: DNSType) -> Answer? {
        guard self.type == .any || type == .any || self.type == type,
            self.zones.contains(where: { name.depth(below: $0) != nil })
        else { return nil }
        let data = self.records.map(\.data)
        let filled = self.patterns.isEmpty ? data : self.patterns.compactMap { $0.fill(data, matching: name) }.first
        guard let filled else { return self.fallsThrough ? nil : Answer(code: .serverFailure) }
        var answer = Answer(code: self.code)
        for (record, text) in zip(self.records, filled) {
            if record.isAlias, let target = WireName(text) {
                answer.alias = (target, record.seconds)
            } else if let address = IPAddress(text) {
                answer.addresses.append((address, record.seconds))
            } else {
                return Answer(code: .serverFailure)
            }
        }
        return answer
    }
}
