internal import Identity
internal import Linux

/// The flags with which `init` or `join` set this node up, one `--name=value` a line. `martlet up` reads them before
/// its own, so that it starts the same node after a reboot.
struct SavedFlags {
    private let file: SavedLines

    init(dataDirectory: String) { self.file = SavedLines(path: "\(dataDirectory)/node-flags") }

    /// The saved arguments; none on a machine that neither command has set up.
    var arguments: [String] { self.file.lines }

    /// The saved flags by name.
    var flags: [String: String] { Self.flags(in: self.arguments.joined(separator: "\n")) }

    static func arguments(_ flags: [String: String]) -> [String] {
        flags.filter { !$0.value.isEmpty }.map { "\($0.key)=\($0.value)" }.sorted()
    }

    /// The arguments, each on a line.
    static func text(_ flags: [String: String]) -> String { Self.arguments(flags).map { $0 + "\n" }.joined() }

    /// The reverse of `text(_:)`.
    static func flags(in text: String) -> [String: String] {
        let pairs = text.split(separator: "\n").map { $0.split(separator: "=", maxSplits: 1).map(String.init) }
        return Dictionary(pairs.filter { $0.count == 2 }.map { ($0[0], $0[1]) }) { _, last in last }
    }

    func write(_ flags: [String: String]) throws { try self.file.write(Self.arguments(flags)) }

    func remove() throws { try Files.remove(self.file.path) }
}

/// A list in a file, one entry a line, by which a node finds the others again after a restart.
struct SavedLines: Sendable {
    let path: String

    var lines: [String] { (Files.line(self.path) ?? "").split(separator: "\n").map(String.init) }

    /// Writes the list unless the file has it.
    func write(_ lines: [String]) throws {
        guard lines != self.lines else { return }
        try KeyFile.write(lines.map { $0 + "\n" }.joined(), to: self.path, mode: 0o600)
    }
}
