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

    /// A program of data format 1 refuses the first flag. If it found no settings, it would start a new cluster here.
    private static let fence = "--data-format=2\n--role=single\n"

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

    private var sound: NodeRecord? { (try? self.file.read()) ?? (try? self.spare.read()) }

    /// The saved settings; none on a machine that has not been a node, and none if `check` throws.
    package var record: NodeRecord { self.sound ?? NodeRecord() }

    /// Throws if the machine has had settings of which no copy can be used.
    package func check() throws {
        guard self.sound == nil, let damage = self.file.damage ?? self.spare.damage else { return }
        let names = [ClusterLayout.settingsName, ClusterLayout.formerSettingsName].map { "\($0)*" }
        let remedy =
            "restore a backup or join the cluster again; or move \(names.joined(separator: " and ")) out of that "
            + "directory, and repeat the command that has set the node up, with all its flags"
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
        let usesCopy = (try? self.file.read()) == nil && self.sound != nil
        let copy = usesCopy ? "\(self.file.path) is missing, damaged or was edited, so its copy is used." : nil
        let applied = self.applied.damage.map {
            "\($0), so the configuration file overrides earlier flags, and one of your own needs --config again."
        }
        return [copy, applied].compactMap(\.self)
    }

    package var appliedFile: AppliedFile { (try? self.applied.read()) ?? AppliedFile() }

    package func write(_ record: NodeRecord) throws {
        guard !record.isEmpty || Files.exists(self.file.path) else { return }
        for file in [self.file, self.spare] { try file.write(record) }
        guard self.path != self.formerPath, (try? Files.read(self.formerPath)) != Array(Self.fence.utf8) else { return }
        try Files.replace(self.formerPath, with: Array(Self.fence.utf8))
    }

    package func write(_ file: AppliedFile) throws {
        guard file.path != nil || !file.settings.isEmpty || Files.exists(self.applied.path) else { return }
        try self.applied.write(file)
    }
}
