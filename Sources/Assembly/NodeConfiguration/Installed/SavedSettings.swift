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
    }

    private let dataDirectory: String

    package init(dataDirectory: String) { self.dataDirectory = dataDirectory }

    /// The path of a file that a node has in either format.
    var formerPath: String { "\(self.dataDirectory)/\(ClusterLayout.formerSettingsName)" }
    private var path: String {
        ClusterLayout.hasFormerFormat(self.dataDirectory)
            ? self.formerPath : "\(self.dataDirectory)/\(ClusterLayout.settingsName)"
    }

    var file: NodeStateFile<NodeRecord> { NodeStateFile(self.path, of: self.dataDirectory, formerly: .flags) }
    /// Without its settings, a node would start as a new cluster by itself.
    package var spare: NodeStateFile<NodeRecord> {
        NodeStateFile(self.path + ".spare", of: self.dataDirectory, formerly: .flags)
    }
    var applied: NodeStateFile<AppliedFile> {
        NodeStateFile(self.path + ".applied", of: self.dataDirectory, formerly: .fields)
    }

    private var copy: NodeRecord? { (try? self.file.read()) ?? (try? self.spare.read()) }

    /// The reason why neither the file nor its spare can be used; nil if one can, or if there are none.
    private var damage: String? {
        guard self.copy == nil else { return nil }
        // In a directory that this user may not enter, there are no files to be seen.
        for file in [self.file, self.spare] where Files.kind(of: file.path) != nil {
            do { _ = try file.read() } catch { return "\(error)" }
        }
        return ClusterLayout.hasFence(self.dataDirectory) ? "\(self.file.path) is missing" : nil
    }

    /// The settings of the last start, which stand in when both copies are damaged or lost.
    private var lastStart: NodeRecord? {
        guard self.damage != nil else { return nil }
        let marker = try? DirectoryMarker.file(in: self.dataDirectory, of: self.dataDirectory).read()
        return marker.flatMap { $0.record.isEmpty ? nil : $0.record }
    }

    private var sound: NodeRecord? { self.copy ?? self.lastStart }

    /// The saved settings; none on a machine that has not been a node, and none if `check` throws.
    package var record: NodeRecord { self.sound ?? NodeRecord() }

    /// Throws if the machine has had settings of which nothing can be used.
    package func check() throws {
        guard self.sound == nil, let damage = self.damage else { return }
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
        return self.sound?.isEmpty ?? ((try? self.check()) != nil)
    }

    /// A sentence for each file that is lost or damaged, and that a start can do without.
    var notes: [String] {
        let usesCopy = (try? self.file.read()) == nil && self.copy != nil
        let copy = usesCopy ? "\(self.file.path) is missing, damaged or was edited, so its copy is used." : nil
        let lastStart = self.lastStart.map { _ in
            "\(self.file.path) and its copy are lost, so the node keeps the settings and the address of its last start."
        }
        let applied = self.applied.damage.map {
            "\($0), so the configuration file overrides earlier flags, and one of your own needs --config again."
        }
        return [copy, lastStart, applied].compactMap(\.self)
    }

    package var appliedFile: AppliedFile { (try? self.applied.read()) ?? AppliedFile() }

    package func write(_ record: NodeRecord) throws {
        guard !record.isEmpty || Files.exists(self.file.path) else { return }
        // The fence comes first, so that no interruption leaves settings without it.
        if self.path != self.formerPath, !ClusterLayout.hasFence(self.dataDirectory) {
            try Files.makeDirectories(self.dataDirectory)
            try Files.replace(self.formerPath, with: ClusterLayout.fence)
        }
        for file in [self.file, self.spare] { try file.write(record) }
    }

    package func write(_ file: AppliedFile) throws {
        guard file.path != nil || !file.settings.isEmpty || Files.exists(self.applied.path) else { return }
        try self.applied.write(file)
    }
}
