internal import Linux
internal import Settings
package import Supervision

/// The `NodeRecord` that a node keeps in its data directory: see `ClusterConfiguration`.
package struct SavedSettings: Sendable {
    /// The configuration file as it was when the settings were saved.
    package struct AppliedFile {
        package var path: String?
        package var settings = NodeDocument()

        package init(path: String? = nil, settings: NodeDocument = NodeDocument()) {
            self.path = path
            self.settings = settings
        }
    }

    private static let pathName = "--config"

    private let dataDirectory: String

    package init(dataDirectory: String) { self.dataDirectory = dataDirectory }

    var file: CheckedFile { CheckedFile(path: "\(self.dataDirectory)/node-flags") }
    /// Without its settings, a node would start as a new cluster by itself.
    package var spare: CheckedFile { CheckedFile(path: self.file.path + ".spare") }
    private var applied: SavedLines { SavedLines(path: "\(self.dataDirectory)/node-flags.applied") }

    /// The saved settings; none on a machine that has not been a node.
    package var record: NodeRecord { NodeRecord(text: self.file.text ?? self.uncheckedText ?? self.spare.text ?? "") }

    /// True if there are no saved settings. Files that cannot be read may have some.
    package var isBlank: Bool {
        guard let names = try? Files.names(inOptional: self.dataDirectory) else { return false }
        return self.record.isEmpty && (self.file.text != nil || !names.contains("node-flags"))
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

    package var appliedFile: AppliedFile {
        var flags = NodeRecord.flags(in: self.applied.lines.joined(separator: "\n"))
        let path = flags.removeValue(forKey: Self.pathName)
        return AppliedFile(path: path, settings: NodeDocument(saved: flags))
    }

    package func write(_ record: NodeRecord) throws {
        guard !record.isEmpty || Files.exists(self.file.path) else { return }
        for file in [self.file, self.spare] { try file.write(record.text) }
    }

    package func write(_ file: AppliedFile) throws {
        var flags = file.settings.flags
        flags[Self.pathName] = file.path
        try self.applied.write(flags.map { "\($0.key)=\($0.value)" }.sorted())
    }
}
