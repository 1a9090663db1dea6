internal import Documents
internal import Linux
internal import NodeState
internal import Reporting
internal import Settings
package import StateFiles

/// The `NodeRecord` that a node keeps in its data directory: see `ClusterConfiguration`.
package struct SavedSettings: Sendable {
    /// The configuration file as it was when the settings were saved.
    package struct AppliedFile: StateValue {
        package static let version = 1

        package var path: String?
        package var settings = NodeDocument()

        package init(path: String? = nil, settings: NodeDocument = NodeDocument()) {
            self.path = path
            self.settings = settings
        }

        package init(decoding bytes: [UInt8]) throws {
            let json = try JSONParser.parse(bytes)
            self.init(path: json["path"]?.string, settings: NodeDocument(stored: json["settings"]))
        }

        package func encoded() -> [UInt8] {
            let json: JSONValue = ["path": self.path.map(JSONValue.string) ?? .null, "settings": self.settings.stored]
            return json.encodedLine
        }

        /// Names the file as the origin of the values that it has supplied, so that messages lead there. A record
        /// keeps no origins.
        func markOrigins(in document: inout NodeDocument) {
            guard let path = self.path else { return }
            for setting in self.settings.entries.keys where document.agrees(with: self.settings, on: setting) {
                document.entries[setting]?.origin = .file(path, line: nil)
            }
        }
    }

    /// The result of reading the settings.
    private enum Reading {
        case sound(NodeRecord)
        case fromSpare(NodeRecord)
        /// Both copies are damaged or lost, and the settings of the last start stand in.
        case fromMarker(NodeRecord)
        case absent
        case damaged(reason: String)
    }

    /// The files, under the names that they have in the directory's format.
    private struct Copies {
        let file: NodeStateFile<NodeRecord>
        let spare: NodeStateFile<NodeRecord>
        let applied: NodeStateFile<AppliedFile>
    }

    private let dataDirectory: String

    package init(dataDirectory: String) { self.dataDirectory = dataDirectory }

    /// The path of a file that a node has in either format.
    var formerPath: String { "\(self.dataDirectory)/\(ClusterLayout.formerSettingsName)" }

    /// Each operation asks once. The answer is not kept, since a reset or a restore can change it.
    private var copies: Copies {
        let directory = self.dataDirectory
        let isFormer = ClusterLayout.hasFormerFormat(directory)
        let path = isFormer ? self.formerPath : "\(directory)/\(ClusterLayout.settingsName)"
        return Copies(
            file: NodeStateFile(path, of: directory, formerly: .flags),
            spare: NodeStateFile(path + ".spare", of: directory, formerly: .flags),
            applied: NodeStateFile(path + ".applied", of: directory, formerly: .fields)
        )
    }

    var file: NodeStateFile<NodeRecord> { self.copies.file }
    /// Without its settings, a node would start as a new cluster by itself.
    package var spare: NodeStateFile<NodeRecord> { self.copies.spare }
    var applied: NodeStateFile<AppliedFile> { self.copies.applied }

    private func read(_ copies: Copies) -> Reading {
        var damage: String?
        func record(in file: NodeStateFile<NodeRecord>) -> NodeRecord? {
            do {
                return try file.read()
            } catch {
                // In a directory that this user may not enter, there are no files to be seen. One that can be seen but
                // not read counts as damaged, unlike in `NodeStateFile.damage`: it must not pass for a new machine.
                if damage == nil, Files.kind(of: file.path) != nil { damage = "\(error)" }
                return nil
            }
        }
        if let found = record(in: copies.file) { return .sound(found) }
        if let found = record(in: copies.spare) { return .fromSpare(found) }
        guard damage != nil || ClusterLayout.hasFence(self.dataDirectory) else { return .absent }
        let marker = try? DirectoryMarker.file(in: self.dataDirectory, of: self.dataDirectory).read()
        if let marker, !marker.record.isEmpty { return .fromMarker(marker.record) }
        return .damaged(reason: damage ?? "\(copies.file.path) is missing")
    }

    /// The saved settings; none on a machine that has not been a node, and none if `check` throws.
    package var record: NodeRecord {
        switch self.read(self.copies) {
        case .sound(let record), .fromSpare(let record), .fromMarker(let record): record
        case .absent, .damaged: NodeRecord()
        }
    }

    /// Throws if the machine has had settings of which nothing can be used.
    package func check() throws {
        guard case .damaged(let damage) = self.read(self.copies) else { return }
        let names = [ClusterLayout.settingsName, ClusterLayout.formerSettingsName].map { "\($0)*" }
        // Without those files, a service that tries again would start the node as a new cluster.
        let remedy =
            "restore a backup or join the cluster again, with this machine's own flags; or stop the node and its "
            + "service, move \(names.joined(separator: " and ")) out of that directory, and repeat the command that "
            + "has set the node up, with all its flags"
        let what = "the saved settings in \(self.dataDirectory) cannot be used, nor can their copy"
        throw BootstrapError(.file, Finding(.stateDamaged, what, cause: damage, remedy: remedy))
    }

    /// True if there are no saved settings. Files that cannot be read may have some.
    package var isBlank: Bool {
        guard (try? Files.names(inOptional: self.dataDirectory)) != nil else { return false }
        return switch self.read(self.copies) {
        case .sound(let record), .fromSpare(let record), .fromMarker(let record): record.isEmpty
        case .absent: true
        case .damaged: false
        }
    }

    /// A sentence for each file that is lost or damaged, and that a start can do without.
    var notes: [String] {
        let copies = self.copies
        let path = copies.file.path
        let standIn: String? =
            switch self.read(copies) {
            case .fromSpare: "\(path) is missing, damaged or was edited, so its copy is used."
            case .fromMarker:
                "\(path) and its copy are lost, so the node keeps the settings and the address of its last start."
            case .sound, .absent, .damaged: nil
            }
        let applied = copies.applied.damage.map {
            "\($0), so the configuration file overrides earlier flags, and one of your own needs --config again."
        }
        return [standIn, applied].compactMap(\.self)
    }

    package var appliedFile: AppliedFile { (try? self.applied.read()) ?? AppliedFile() }

    package func write(_ record: NodeRecord) throws {
        let copies = self.copies
        guard !record.isEmpty || Files.exists(copies.file.path) else { return }
        // The fence comes first, so that no interruption leaves settings without it.
        if copies.file.path != self.formerPath, !ClusterLayout.hasFence(self.dataDirectory) {
            try Files.makeDirectories(self.dataDirectory)
            try Files.replace(self.formerPath, with: ClusterLayout.fence)
        }
        for file in [copies.file, copies.spare] { try file.write(record) }
    }

    package func write(_ file: AppliedFile) throws {
        let applied = self.applied
        guard file.path != nil || !file.settings.isEmpty || Files.exists(applied.path) else { return }
        try applied.write(file)
    }
}
