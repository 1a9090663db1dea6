internal import Kubelet
internal import KubernetesAPI
internal import Linux
internal import Reporting
package import Settings

/// The settings of a node, from all of their sources. Every command that starts a node follows one rule: a setting
/// keeps its value until it is changed.
///
/// The node saves its settings, together with the configuration file's values at that time. A key that has changed in
/// the file since then replaces the saved value, and a flag on the command line replaces both. This is the three-way
/// merge of `kubectl apply`.
package struct ClusterConfiguration: Sendable {
    /// The settings that `init`, `join` and `restore` save even if they have their default values, because those
    /// defaults may change.
    private static let identity: Set = [
        NodeSettings.descriptor(\.node.$name), NodeSettings.descriptor(\.node.$ips),
        NodeSettings.descriptor(\.networking.$podCIDRs), NodeSettings.descriptor(\.networking.$serviceCIDRs),
        NodeSettings.descriptor(\.networking.$dnsDomain), Self.endpoint,
    ]
    private static let endpoint = NodeSettings.descriptor(\.controlPlane.$endpoint)

    /// The merged settings, and the node's state.
    package var record: NodeRecord
    /// The settings that the command line sets, or whose values have changed in the configuration file.
    package private(set) var changed: Set<SettingDescriptor>
    /// One sentence for each default that `avoidHostNetworks` has replaced.
    package var choices: [String] = []
    /// The role that the machine has had so far.
    package let savedRole: NodeRole
    /// True if the machine has joined or set up a cluster, or runs several nodes itself.
    package var isInClusterOfSeveral: Bool {
        self.savedRole != .single || self.saved.record.settings[\.localNodes.$count] != nil
    }
    package let commandLine: NodeDocument
    package let file: NodeDocument
    /// The path of the configuration file, whether it exists or not; nil for a second cluster on the machine.
    package let filePath: String?
    package let saved: SavedSettings

    /// Reads the sources. Nothing is written, and the values are checked only by `options()`.
    /// - Parameters:
    ///   - filePath: the absolute path of the configuration file, if the command line names one.
    ///   - setsUpAnew: true for a command that gives the node all its settings, and so needs none that are damaged.
    package init(commandLine: NodeDocument, filePath: String? = nil, setsUpAnew: Bool = false) throws {
        let named = filePath.map { SettingsFile.directory(\.$dataDirectory, in: $0) }
        let directory =
            commandLine.entries[NodeSettings.descriptor(\.$dataDirectory)]?.value.string ?? named
            ?? SettingsFile.dataDirectory
        self.saved = SavedSettings(dataDirectory: directory)
        do {
            try self.saved.check()
        } catch  where setsUpAnew {
            Console(standardError: true).warning("the settings in \(directory) are lost, so only those given apply.")
        }
        self.record = self.saved.record
        self.savedRole = self.record.role ?? .single
        self.commandLine = commandLine
        var before = self.record.settings
        let applied = self.saved.appliedFile
        let state = commandLine[\.$stateDirectory] ?? before[\.$stateDirectory] ?? SettingsFile.stateDirectory
        // A second cluster, such as that of a test, must not get the first one's external etcd or backup directory.
        let isFirst = [NodeSettings.defaults.stateDirectory, SettingsFile.stateDirectory].contains(state)
        self.filePath = filePath ?? applied.path ?? (isFirst ? SettingsFile.defaultPath : nil)
        self.file = try self.filePath.map(SettingsFile.read) ?? NodeDocument()
        // An endpoint that was derived from the node's address and port follows when those change.
        if self.savedRole == .controlPlane, before[\.controlPlane.$endpoint] == Self.derivedEndpoint(before) {
            before[\.controlPlane.$endpoint] = nil
        }
        let role = self.savedRole
        (self.record.settings, self.changed) = Self.merge(
            saved: before,
            applied: applied.settings,
            file: self.file,
            commandLine: commandLine,
            keeping: Self.identity.filter { Self.isNeeded($0, in: role) }
        )
        self.record.role = role
        if self.settings[\.$dataDirectory] != directory { self.settings[\.$dataDirectory] = directory }
        // Pods and volumes are bound to the node's name, so it outlives the host name that it was taken from.
        if self.settings[\.node.$name] == nil,
            let name = DirectoryMarker.ofCluster(in: directory)?.settings[\.node.$name],
            name != NodeAddress.hostName()
        {
            self.settings[\.node.$name] = name
        }
        // The file only declares a role. Commands give it.
        self.settings[\.$role] = nil
        self.changed.remove(NodeSettings.descriptor(\.$role))
    }

    /// The merged settings.
    package var settings: NodeDocument {
        get { self.record.settings }
        set { self.record.settings = newValue }
    }

    /// The node's data directory.
    package var dataDirectory: String { self.settings[\.$dataDirectory] ?? SettingsFile.dataDirectory }

    /// The endpoint that a control plane with these settings has if none is set.
    private static func derivedEndpoint(_ settings: NodeDocument) -> ControlPlaneEndpoint? {
        let host = settings[\.controlPlane.$virtualIP] ?? settings[\.node.$ips]?.first
        let port = settings[\.apiServer.$port] ?? NodeSettings.defaults.apiServer.port
        return host.map { ControlPlaneEndpoint(host: $0.description, port: port) }
    }

    /// True if a node of this role needs an explicit value for the setting, and must not fall back on its default.
    package static func isNeeded(_ setting: SettingDescriptor, in role: NodeRole) -> Bool {
        switch setting {
        // A worker follows its address when that changes, and a control plane can derive its endpoint.
        case NodeSettings.descriptor(\.node.$ips): role == .controlPlane
        case Self.endpoint: role == .worker
        default: role != .single && Self.identity.contains(setting)
        }
    }

    /// Performs the three-way merge, and returns the resulting settings and those that were changed.
    /// - Parameters:
    ///   - applied: the file's values when `saved` was written.
    ///   - kept: the settings that keep their values when their keys are removed from the file.
    static func merge(
        saved: NodeDocument,
        applied: NodeDocument,
        file: NodeDocument,
        commandLine: NodeDocument,
        keeping kept: Set<SettingDescriptor>
    ) -> (settings: NodeDocument, changed: Set<SettingDescriptor>) {
        let edited = Set(file.entries.keys).union(applied.entries.keys).filter { !file.agrees(with: applied, on: $0) }
        var settings = saved
        settings.remove { edited.contains($0) && saved.agrees(with: applied, on: $0) && !kept.contains($0) }
        // A value that the file still has counts as the file's, so that messages name its line.
        settings.merge(file.filter { edited.contains($0) || file.agrees(with: saved, on: $0) })
        settings.merge(commandLine)
        settings.merge(file.filter { settings.entries[$0] == nil })
        // A mistake in the file counts even where a flag or the node's role keeps it from having an effect.
        settings.otherProblems.add(file.problems)
        return (settings, edited.union(commandLine.entries.keys))
    }

    /// True if the user asks for a value, on the command line or in the file.
    package func isAsked(_ setting: SettingDescriptor) -> Bool {
        self.commandLine.entries[setting] != nil || self.file.entries[setting] != nil
    }

    package func isAsked<Value>(_ path: KeyPath<NodeSettings, Setting<Value>>) -> Bool {
        self.isAsked(NodeSettings.descriptor(path))
    }

    /// True if a setting has the value that the file gives it.
    package func isFromFile(_ setting: SettingDescriptor) -> Bool {
        self.file.entries[setting] != nil && self.file.agrees(with: self.settings, on: setting)
    }

    /// Sets the node's role. Throws if the file declares another role, or if a flag does not apply to this one.
    package mutating func assume(_ role: NodeRole) throws {
        if let declared = self.file[\.$role], declared != role {
            let remedy = "change that key, or set the machine up with \(declared.command)"
            let setting = self.file.setting(NodeSettings.descriptor(\.$role))
            throw setting.error("is set, but this would start the machine as \(role.rawValue): \(remedy)")
        }
        self.record.role = role
        guard role == .worker else { return }
        // A worker saves the endpoint at which it joined.
        let isOfControlPlanes = { (setting: SettingDescriptor) in
            setting.scope.excludesWorkers && setting != Self.endpoint
        }
        if let setting = self.commandLine.entries.keys.filter(isOfControlPlanes).min() {
            throw BootstrapError(.badOption, "\(setting.flag) is for control planes, and this machine is a worker")
        }
        self.settings.remove(where: isOfControlPlanes)
    }

    /// Forgets an address that was saved for the node, if the machine no longer has it.
    package mutating func forgetLostAddress() {
        if !self.isAsked(\.node.$ips), !NodeAddress.isOnMachine(self.settings[\.node.$ips]?.first?.description) {
            self.settings[\.node.$ips] = nil
        }
    }

    /// Takes the state that a command has computed for the node, and those of its settings that differ from `own` or
    /// define the node's identity.
    /// - Parameter own: the settings that the command started from.
    package mutating func adopt(_ record: NodeRecord, insteadOf own: NodeDocument) {
        var settings = self.settings
        for setting in Set(record.settings.entries.keys).union(own.entries.keys) {
            guard !record.settings.agrees(with: own, on: setting) || Self.identity.contains(setting) else { continue }
            settings.entries[setting] = record.settings.entries[setting]
        }
        self.record = record
        self.settings = settings
    }

    /// Validates the settings, and returns them as options. The error lists all problems.
    /// - Parameter families: the IP families to use if the settings name none; by default the machine's.
    package func options(preferring families: [IPFamily]? = nil) throws -> ClusterOptions {
        var problems = SettingProblems()
        let options = ClusterOptions(self.record, preferring: families, problems: &problems)
        // Files are otherwise checked with the machine, so that the user would learn of them only at the next attempt.
        if problems.message != nil { options.checkFilesExist(&problems) }
        try problems.check()
        return options
    }

    /// Sentences about the settings that have no effect.
    package var notes: [String] {
        let gates = self.settings[\.$featureGates]?.withoutEffect ?? []
        return self.saved.notes + self.fileNotes + self.cgroupNotes
            + gates.map { "The feature gate \($0) has no effect in Martlet." }
    }

    /// One sentence for each setting of memory QoS that this machine's cgroups cannot follow.
    private var cgroupNotes: [String] {
        var settings: [SettingDescriptor] = []
        if self.settings[\.kubelet.$memoryThrottlingFactor] != nil {
            settings.append(NodeSettings.descriptor(\.kubelet.$memoryThrottlingFactor))
        }
        if self.settings[\.kubelet.$memoryReservationPolicy] == .tiered {
            settings.append(NodeSettings.descriptor(\.kubelet.$memoryReservationPolicy))
        }
        guard !settings.isEmpty, (try? CgroupLayout.current())?.isUnified == false else {
            return []
        }
        return settings.map { "\($0.key) has no effect, because this machine has cgroup v1." }
    }

    /// One sentence for each key of the configuration file that has no effect, or has been removed.
    private var fileNotes: [String] {
        guard self.filePath != nil else {
            let files = (try? SettingsFile.files(at: SettingsFile.defaultPath)) ?? []
            return files.prefix(1).map { "\($0) is not read, because this cluster has its own --state-dir." }
        }
        let saved = self.saved.record.settings
        var notes: [String] = []
        var unused: [String] = []
        for setting in NodeSettings.schema.settings
        where !setting.traits.contains(.fileOnly) && !self.isFromFile(setting) {
            let key = setting.key
            switch (self.file.entries[setting]?.origin.place, self.settings.entries[setting]) {
            case (.some, nil): unused.append(key)
            case (let place?, _) where self.commandLine.entries[setting] != nil:
                notes.append("The flag \(setting.shortFlag) overrides \(key) in \(place).")
            case (let place?, let entry?):
                notes.append(
                    "\(key) is \(setting.form.text(of: entry.value)) from an earlier command, not what \(place) says; "
                        + "\(command: .unsetConfig(key: key)) goes back to that."
                )
            case (nil, nil)
            where saved.entries[setting] != nil && self.changed.contains(setting) && !self.isAsked(setting):
                notes.append("\(key) is no longer in the configuration file, and has its default.")
            default: break
            }
        }
        return notes + (unused.isEmpty ? [] : ["Only control planes use \(unused.joined(separator: ", "))."])
    }

    /// Makes these the node's saved settings.
    package func save() throws {
        try self.saved.write(self.record)
        try self.saved.write(SavedSettings.AppliedFile(path: self.filePath, settings: self.file))
    }
}
