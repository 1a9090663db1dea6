internal import Identity
internal import Linux

/// The settings that a node keeps in its data directory, one `--name=value` a line: see `ClusterConfiguration`.
struct SavedFlags: Sendable {
    private let dataDirectory: String

    init(dataDirectory: String) { self.dataDirectory = dataDirectory }

    var file: CheckedFile { CheckedFile(path: "\(self.dataDirectory)/node-flags") }
    /// Without its settings, a node would start as a new cluster by itself.
    var spare: CheckedFile { CheckedFile(path: self.file.path + ".spare") }
    private var applied: SavedLines { SavedLines(path: "\(self.dataDirectory)/node-flags.applied") }

    /// The saved flags by name; none on a machine that has not been a node.
    var flags: [String: String] { Self.flags(in: self.file.text ?? self.uncheckedText ?? self.spare.text ?? "") }

    /// True if there are no saved flags. Files that cannot be read may have some.
    var isBlank: Bool {
        guard let names = try? Files.names(inOptional: self.dataDirectory) else { return false }
        return self.flags.isEmpty && (self.file.text != nil || !names.contains("node-flags"))
    }

    /// The file's text if an earlier version has written it, which begins with a flag instead of a checksum.
    private var uncheckedText: String? {
        guard let text = Files.line(self.file.path), !text.hasPrefix("#") else { return nil }
        let firstLine = text.prefix { $0 != "\n" }
        return firstLine.contains("=") ? text : nil
    }

    /// A sentence if the file is lost or damaged, and its copy is used instead.
    var damage: String? {
        guard self.file.text == nil, self.uncheckedText == nil, self.spare.text != nil else { return nil }
        return "\(self.file.path) is missing, damaged or was edited, so its copy is used."
    }

    /// The values of the configuration file when the flags were saved, and its path as `--config`.
    var appliedFile: [String: String] { Self.flags(in: self.applied.lines.joined(separator: "\n")) }

    /// The saved flags. If an earlier version saved none, these are the non-default flags of the last start.
    var flagsOrThoseOfLastStart: [String: String] {
        let saved = self.flags
        guard saved.isEmpty, let last = DirectoryMarker.ofCluster(in: self.dataDirectory)?.flags, last["--role"] == nil,
            let defaults = try? ClusterOptions(flags: ["--data-dir": self.dataDirectory]).flags
        else { return saved }
        return last.filter { flag, value in
            !value.isEmpty && value != defaults[flag] && (flag != "--node-ip" || Self.isOnMachine(value))
        }
    }

    /// True if the machine has the first of the addresses in a value of `--node-ip`.
    static func isOnMachine(_ addresses: String?) -> Bool {
        guard let first = addresses?.split(separator: ",").first else { return false }
        return (try? HostLinks().link(withAddress: String(first))) != nil
    }

    static func arguments(_ flags: [String: String]) -> [String] {
        flags.filter { Setting.isSet($0.key, to: $0.value) }.map { "\($0.key)=\($0.value)" }.sorted()
    }

    /// Returns the flags as arguments, one on each line.
    static func text(_ flags: [String: String]) -> String { Self.arguments(flags).map { $0 + "\n" }.joined() }

    /// The reverse of `text(_:)`.
    static func flags(in text: String) -> [String: String] {
        var flags: [String: String] = [:]
        for line in text.split(separator: "\n") {
            let parts = line.split(separator: "=", omittingEmptySubsequences: false)
            let count = Setting.Component(rawValue: String(parts[0])) == nil ? 1 : 2
            guard parts.count > count else { continue }
            flags[parts.prefix(count).joined(separator: "=")] = parts.dropFirst(count).joined(separator: "=")
        }
        return flags
    }

    func write(_ flags: [String: String]) throws {
        guard !flags.isEmpty || Files.exists(self.file.path) else { return }
        for file in [self.file, self.spare] { try file.write(Self.text(flags)) }
    }

    func write(appliedFile flags: [String: String]) throws { try self.applied.write(Self.arguments(flags)) }
}

/// A list that is saved in a file with one entry per line, such as the peers that a node needs after a restart.
struct SavedLines: Sendable {
    let path: String

    var lines: [String] { (Files.line(self.path) ?? "").split(separator: "\n").map(String.init) }

    /// Writes the list, unless the file already has this content.
    func write(_ lines: [String]) throws {
        guard lines != self.lines else { return }
        try KeyFile.write(lines.map { $0 + "\n" }.joined(), to: self.path, mode: 0o600)
    }
}
