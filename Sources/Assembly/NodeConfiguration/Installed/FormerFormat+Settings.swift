internal import NodeState
internal import Settings
internal import StateFiles

extension FormerFormat<NodeRecord> {
    /// Lines of `--flag=value`, with a checksum.
    static var flags: Self { Self(decode: { NodeRecord(text: $0) }, encode: { $0.text }).checked }
}

/// Lines of `--flag=value`, among which `--config` names the file.
extension SavedSettings.AppliedFile: LinesValue {
    package init(lines: [String]) {
        var flags = NodeRecord.flags(in: lines.joined(separator: "\n"))
        let path = flags.removeValue(forKey: "--config")
        self.init(path: path, settings: NodeDocument(saved: flags))
    }

    package var lines: [String] {
        var flags = self.settings.flags
        flags["--config"] = self.path
        return NodeRecord.text(of: flags).parts("\n")
    }
}

/// The line `made` or `found`, and then lines of `--flag value`, or the line `only volumes`.
extension DirectoryMarker: LinesValue {
    package init?(lines: [String]) {
        guard ["made", "found"].contains(lines.first) else { return nil }
        let pairs = lines.filter { $0.hasPrefix("--") }.map { $0.cut(at: " ") }
        let flags = Dictionary(pairs.map { ($0.head, $0.tail ?? "") }) { $1 }
        self.init(wasMade: lines.first == "made", record: NodeRecord(flags: flags))
        self.hasOnlyVolumes = lines.contains("only volumes")
    }

    package var lines: [String] {
        let flags = self.record.flags.sorted { $0.key < $1.key }.map { "\($0.key) \($0.value)" }
        return [self.wasMade ? "made" : "found"] + (self.hasOnlyVolumes ? ["only volumes"] : flags)
    }
}
