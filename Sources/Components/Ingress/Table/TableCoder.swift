internal import FoundationEssentials
internal import Synchronization

/// Converts routing tables to and from JSON. It remembers the rules of the last table, and converts only new ones.
///
/// For that, each rule has a line of its own, which begins with a space or a comma.
final class TableCoder: Sendable {
    private static let opening = #""rules":["#

    private let lines = Mutex<[RoutingRule: String]>([:])
    private let rules = Mutex(TextMap<RoutingRule>())

    func encode(_ table: RoutingTable) throws -> [UInt8] {
        let encoder = JSONEncoder()
        let known = self.lines.withLock { $0 }
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        var frame = table
        for index in frame.ports.indices { frame.ports[index].rules = [] }
        // Quotes are escaped within strings, so the separator cannot be part of one.
        let pieces = String(decoding: try encoder.encode(frame), as: UTF8.self).split(separator: Self.opening)
        guard pieces.count == table.ports.count + 1 else { return Array(try encoder.encode(table)) }
        var text = String(pieces[0])
        var lines = [RoutingRule: String](minimumCapacity: known.count)
        for (port, rest) in zip(table.ports, pieces.dropFirst()) {
            text += Self.opening
            for (index, rule) in port.rules.enumerated() {
                let line = try known[rule] ?? String(decoding: encoder.encode(rule), as: UTF8.self)
                lines[rule] = line
                text += (index == 0 ? "\n " : "\n,") + line
            }
            text += "\n" + rest
        }
        self.lines.withLock { [lines] in $0 = lines }
        return Array(text.utf8)
    }

    func decode(_ bytes: [UInt8]) throws -> RoutingTable {
        let decoder = JSONDecoder()
        let known = self.rules.withLock { $0 }
        var frame = Data()
        var ports = [[RoutingRule]]()
        var rules = TextMap<RoutingRule>()
        for line in bytes.split(separator: UInt8(ascii: "\n")) {
            guard !ports.isEmpty, line.first != UInt8(ascii: "]") else {
                frame += line
                ports.append([])
                continue
            }
            let text = String(decoding: line.dropFirst(), as: UTF8.self)
            let rule = try known[text] ?? decoder.decode(RoutingRule.self, from: Data(line.dropFirst()))
            rules[text] = rule
            ports[ports.count - 1].append(rule)
        }
        var table = try decoder.decode(RoutingTable.self, from: frame)
        for (index, rules) in zip(table.ports.indices, ports) { table.ports[index].rules += rules }
        self.rules.withLock { [rules] in $0 = rules }
        return table
    }
}
