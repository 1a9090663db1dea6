internal import Documents
package import Settings
internal import StateFiles

/// A node's settings, with the state that commands have recorded for it. It is kept in `SavedSettings`, in the
/// `DirectoryMarker` and in backups.
///
/// The state is no setting, but has the same file, because one write must change both: with the settings of a
/// restore, a start must already refuse to make a new store.
package struct NodeRecord: StateValue, Equatable {
    package static let version = 1
    private static let roleName = "--role"
    private static let storeName = "--has-store"
    private static let kubeadmName = "--kubeadm-cluster"

    package var settings = NodeDocument()
    /// The machine's role; nil if it has never been a node.
    package var role: NodeRole?
    /// True once the store has been set up: an empty store directory is then an error, never a new cluster.
    package var hasStore = false
    /// True on a worker whose control plane kubeadm made.
    package var isInKubeadmCluster = false

    package init(
        settings: NodeDocument = NodeDocument(),
        role: NodeRole? = nil,
        hasStore: Bool = false,
        isInKubeadmCluster: Bool = false
    ) {
        self.settings = settings
        self.role = role
        self.hasStore = hasStore
        self.isInKubeadmCluster = isInKubeadmCluster
    }

    package var isEmpty: Bool { self.role == nil && self.settings.isEmpty }

    /// The values as texts, by flag.
    package var flags: [String: String] {
        var flags = self.settings.flags
        flags[Self.roleName] = self.role?.rawValue
        flags[Self.storeName] = self.hasStore ? "true" : nil
        flags[Self.kubeadmName] = self.isInKubeadmCluster ? "true" : nil
        return flags
    }

    /// The values as lines of `--flag=value`, which all versions read in backups and in the cluster's ConfigMap.
    package var text: String { Self.text(of: self.flags) }

    package static func text(of flags: [String: String]) -> String {
        flags.map { "\($0.key)=\($0.value)\n" }.sorted().joined()
    }

    /// The reverse of `text(of:)`. Lines of another form are skipped.
    static func flags(in text: String) -> [String: String] {
        var flags: [String: String] = [:]
        for line in text.split(separator: "\n") {
            let parts = line.split(separator: "=", omittingEmptySubsequences: false)
            let count = NodeSettings.Component(rawValue: String(parts[0])) == nil ? 1 : 2
            guard parts.count > count else { continue }
            flags[parts.prefix(count).joined(separator: "=")] = parts.dropFirst(count).joined(separator: "=")
        }
        return flags
    }
}

extension NodeRecord {
    package init(flags: [String: String]) {
        var flags = flags
        self.role = flags.removeValue(forKey: Self.roleName).flatMap(NodeRole.init(rawValue:))
        self.hasStore = flags.removeValue(forKey: Self.storeName) == "true"
        self.isInKubeadmCluster = flags.removeValue(forKey: Self.kubeadmName) == "true"
        self.settings = NodeDocument(saved: flags)
    }

    package init(text: String) { self.init(flags: Self.flags(in: text)) }

    init(stored json: JSONValue) {
        self.settings = NodeDocument(stored: json["settings"])
        self.role = json["role"]?.string.flatMap(NodeRole.init(rawValue:))
        self.hasStore = json["hasStore"] == true
        self.isInKubeadmCluster = json["isInKubeadmCluster"] == true
    }

    var stored: JSONValue {
        [
            "role": self.role.map { .string($0.rawValue) } ?? .null, "hasStore": .bool(self.hasStore),
            "isInKubeadmCluster": .bool(self.isInKubeadmCluster), "settings": self.settings.stored,
        ]
    }

    package init(decoding bytes: [UInt8]) throws { self.init(stored: try JSONParser.parse(bytes)) }

    package func encoded() -> [UInt8] { self.stored.encodedLine }
}

extension JSONValue {
    /// The content of a state file.
    var encodedLine: [UInt8] { self.encoded + [UInt8(ascii: "\n")] }
}

extension NodeDocument {
    private static let settingsByKey = Dictionary(NodeSettings.schema.settings.map { ($0.key, $0) }) { $1 }

    /// Reads what `stored` has returned, in this version of Martlet or in another.
    init(stored json: JSONValue?) {
        self.init()
        for member in json?.object ?? JSONObject() where !member.value.isNull {
            guard let setting = Self.settingsByKey[member.key] else {
                self.otherProblems.add("the saved key \(member.key) is unknown to this version of Martlet", at: .saved)
                continue
            }
            self.set(setting, to: member.value, origin: .saved)
        }
    }

    /// The values by the keys of the configuration file.
    var stored: JSONValue {
        .object(JSONObject(self.entries.map { ($0.key.key, $0.value.value) }.sorted { $0.0 < $1.0 }))
    }

    /// Returns one line for each of some settings to which the document that was asked for gives another value.
    package func differences(from wanted: NodeDocument, among settings: some Sequence<SettingDescriptor>) -> [String] {
        settings.sorted().compactMap { setting in
            let own = setting.form.text(of: self.value(of: setting))
            let other = setting.form.text(of: wanted.value(of: setting))
            return own == other
                ? nil : "\(setting.flag) is \(own.nonEmpty ?? "not set"), not \(other.nonEmpty ?? "the default")"
        }
    }
}
