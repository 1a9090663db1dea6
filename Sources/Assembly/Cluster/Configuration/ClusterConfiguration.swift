internal import Core
internal import KubernetesAPI
internal import Linux

/// The settings of a node, from all of their sources. Every command that starts a node follows one rule: a setting
/// keeps its value until it is changed.
///
/// The node saves its settings, together with the configuration file's values at that time. A key that has changed in
/// the file since then replaces the saved value, and a flag on the command line replaces both. This is the three-way
/// merge of `kubectl apply`.
package struct ClusterConfiguration: Sendable {
    /// The settings that define a node's identity. `init`, `join` and `restore` save them even if they have their
    /// default values, because those defaults may change.
    private static let identity: Set = [
        "--role", "--node-name", "--node-ip", "--pod-cidr", "--service-cidr", "--cluster-domain",
        "--control-plane-endpoint",
    ]

    /// The values by flag. A setting that is not among them has its default.
    var flags: [String: String]
    /// The flags that the command line sets, or whose values have changed in the configuration file.
    private(set) var changed: Set<String>
    /// One sentence for each default that `avoidHostNetworks` has replaced.
    var choices: [String] = []
    /// The role that the machine has had so far.
    let savedRole: NodeRole
    let commandLine: CommandLineSettings
    let file: SettingsFile
    /// The path of the configuration file, whether it exists or not; nil for a second cluster on the machine.
    let filePath: String?
    let saved: SavedFlags

    /// Reads the sources. Nothing is written, and the values are checked only by `options()`.
    /// - Parameter arguments: the command line, after the argument parser has accepted it.
    package init(arguments: [String]) throws {
        let given = try CommandLineSettings(arguments)
        let named = given.filePath.map {
            SettingsFile.directory("dataDirectory", in: $0) ?? ClusterOptions.defaultDataDirectory
        }
        let directory = given.flags["--data-dir"] ?? named ?? SettingsFile.dataDirectory
        let saved = SavedFlags(dataDirectory: directory)
        var before = saved.flagsOrThoseOfLastStart
        var applied = saved.appliedFile
        let state = given.flags["--state-dir"] ?? before["--state-dir"] ?? SettingsFile.stateDirectory
        // A second cluster, such as that of a test, must not get the first one's external etcd or backup directory.
        let isFirst = [ClusterOptions.defaultStateDirectory, SettingsFile.stateDirectory].contains(state)
        let formerPath = applied.removeValue(forKey: "--config")
        self.filePath = given.filePath ?? formerPath ?? (isFirst ? SettingsFile.defaultPath : nil)
        self.file = try self.filePath.map(SettingsFile.init(path:)) ?? SettingsFile()
        self.savedRole = NodeRole(flags: before)
        self.commandLine = given
        self.saved = saved
        before["--worker"] = nil
        // An endpoint that was derived from the node's address and port follows when those change.
        if self.savedRole == .controlPlane, before["--control-plane-endpoint"] == Self.derivedEndpoint(before) {
            before["--control-plane-endpoint"] = nil
        }
        let role = self.savedRole
        (self.flags, self.changed) = Self.merge(
            saved: before,
            applied: applied,
            file: self.file.flags,
            commandLine: given.flags,
            keeping: Self.identity.filter { Self.isNeeded($0, in: role) }
        )
        self.flags["--data-dir"] = directory
        // Pods and volumes are bound to the node's name, so it outlives the host name that it was taken from.
        if self.flags["--node-name"] == nil, let name = DirectoryMarker.ofCluster(in: directory)?.flags["--node-name"],
            name != NodeAddress.hostName()
        {
            self.flags["--node-name"] = name
        }
        self.flags["--role"] = self.savedRole.rawValue
        self.changed.remove("--role")
    }

    /// The endpoint that a control plane with these flags has if none is set.
    private static func derivedEndpoint(_ flags: [String: String]) -> String? {
        let host = flags["--control-plane-vip"] ?? flags["--node-ip"]?.split(separator: ",").first.map(String.init)
        return host.map { "\($0.asURLHost):\(flags["--secure-port"] ?? "6443")" }
    }

    /// True if a node of this role needs an explicit value for the flag, and must not fall back on its default.
    static func isNeeded(_ flag: String, in role: NodeRole) -> Bool {
        switch flag {
        // A worker follows its address when that changes, and a control plane can derive its endpoint.
        case "--node-ip": role == .controlPlane
        case "--control-plane-endpoint": role == .worker
        default: role != .single && Self.identity.contains(flag)
        }
    }

    /// Performs the three-way merge, and returns the resulting flags and the names of those that were changed.
    /// - Parameters:
    ///   - applied: the file's values when `saved` was written.
    ///   - kept: the flags that keep their values when their keys are removed from the file.
    static func merge(
        saved: [String: String],
        applied: [String: String],
        file: [String: String],
        commandLine: [String: String],
        keeping kept: Set<String>
    ) -> (flags: [String: String], changed: Set<String>) {
        let file = file.filter { Setting.isSet($0.key, to: $0.value) }
        var flags = saved
        for (flag, value) in file where applied[flag] != value { flags[flag] = value }
        for (flag, value) in applied where file[flag] == nil && saved[flag] == value && !kept.contains(flag) {
            flags[flag] = nil
        }
        for (flag, value) in commandLine { flags[flag] = Setting.isSet(flag, to: value) ? value : nil }
        flags.merge(file) { chosen, _ in chosen }
        let edited = Set(file.keys).union(applied.keys).filter { file[$0] != applied[$0] }
        return (flags, edited.union(commandLine.keys))
    }

    /// True if the user asks for a value, on the command line or in the file.
    func isAsked(_ flag: String) -> Bool { self.commandLine.flags[flag] != nil || self.file.flags[flag] != nil }

    /// Sets the node's role. Throws if the file declares another role, or if a flag does not apply to this one.
    mutating func assume(_ role: NodeRole) throws {
        if let declared = self.file.flags["--role"].flatMap(NodeRole.init(rawValue:)), declared != role {
            throw BootstrapError(
                .badOption,
                "\(self.file.origins["--role"] ?? "") has `role: \(declared)`, but this would start the machine as "
                    + "\(role): change that key, or set the machine up with \(declared.command)"
            )
        }
        self.flags["--role"] = role.rawValue
        guard role == .worker else { return }
        if let flag = self.commandLine.flags.keys.filter(Self.isOfControlPlanes).min() {
            throw BootstrapError(.badOption, "\(flag) is for control planes, and this machine is a worker")
        }
        self.flags = self.flags.filter { !Self.isOfControlPlanes($0.key) }
    }

    /// True if a flag applies only to control planes. The endpoint does not: a worker saves the one at which it joined.
    private static func isOfControlPlanes(_ flag: String) -> Bool {
        Setting.scope(of: flag).excludesWorkers && flag != "--control-plane-endpoint"
    }

    /// Forgets an address that was saved for the node, if the machine no longer has it.
    mutating func forgetLostAddress() {
        if !self.isAsked("--node-ip"), !SavedFlags.isOnMachine(self.flags["--node-ip"]) {
            self.flags["--node-ip"] = nil
        }
    }

    /// Stores the flags that a command has computed for the node, if they differ from `own` or define its identity.
    /// - Parameter own: the flags that the command started from.
    mutating func adopt(_ flags: [String: String], insteadOf own: [String: String]) {
        for flag in Set(flags.keys).union(own.keys) where flags[flag] != own[flag] || Self.identity.contains(flag) {
            self.flags[flag] = flags[flag].flatMap { Setting.isSet(flag, to: $0) ? $0 : nil }
        }
    }

    /// Validates the settings, and returns them as options.
    /// - Parameter families: the IP families to use if the settings name none; by default the machine's.
    func options(preferring families: [IPFamily]? = nil) throws -> ClusterOptions {
        do {
            return try ClusterOptions(flags: self.flags, preferring: families)
        } catch {
            throw self.explaining(error)
        }
    }

    /// Returns the error with an added line for each flag that it mentions and that was not set on the command line.
    /// The line says where the value came from.
    func explaining(_ error: any Error) -> any Error {
        if error is SyscallError { return BootstrapError.advising(on: error) }
        guard var error = error as? BootstrapError else { return error }
        let words = Set(
            error.message.split { " :,()<>`".contains($0) }.map { ClusterFlags.aliases[String($0)] ?? "\($0)" }
        )
        for setting in Setting.all where words.contains(setting.ownFlag) {
            if error.message == "\(setting.ownFlag) is missing" { error.message += "\nIts key is \(setting.path)." }
            guard self.flags[setting.flag] != nil else { continue }
            guard self.commandLine.flags[setting.flag] == nil, setting.flag != "--data-dir" else { continue }
            let origin = self.fileOrigin(of: setting.flag).map { "is \(setting.path) in \($0)" }
            let isFixed = Self.isNeeded(setting.flag, in: self.savedRole) || setting.flag == "--node-name"
            let hint = isFixed ? "" : "; `martlet config unset \(setting.path)` forgets it"
            let saved = "is saved from an earlier start\(hint)"
            error.message += "\n\(setting.ownFlag) \(origin ?? saved)."
        }
        return error
    }

    /// The file that a flag's value is from; nil if it is from elsewhere.
    func fileOrigin(of flag: String) -> String? {
        self.file.flags[flag] == self.flags[flag] ? self.file.origins[flag] : nil
    }

    /// Sentences about the settings that have no effect.
    var remarks: [String] {
        let gates = (try? FeatureGates(parsing: self.flags["--feature-gates"] ?? ""))?.withoutEffect ?? []
        return [self.saved.damage].compactMap(\.self) + self.fileRemarks
            + gates.map { "The feature gate \($0) has no effect in Martlet." }
    }

    /// One sentence for each key of the configuration file that has no effect, or has been removed.
    private var fileRemarks: [String] {
        guard self.filePath != nil else {
            let files = (try? SettingsFile.files(at: SettingsFile.defaultPath)) ?? []
            return files.prefix(1).map { "\($0) is not read, because this cluster has its own --state-dir." }
        }
        let settings = Setting.all.filter { self.file.flags[$0.flag]?.isEmpty == false && $0.flag != "--role" }
        let unused = settings.filter { self.flags[$0.flag] == nil }.map(\.path)
        let overridden = settings.compactMap { setting -> String? in
            guard let value = self.flags[setting.flag], value != self.file.flags[setting.flag] else { return nil }
            let file = self.file.origins[setting.flag] ?? ""
            guard self.commandLine.flags[setting.flag] == nil else {
                return "The flag \(setting.ownFlag) overrides \(setting.path) in \(file)."
            }
            return "\(setting.path) is \(value) from an earlier command, not what \(file) says; "
                + "`martlet config unset \(setting.path)` goes back to that."
        }
        let saved = self.saved.flags
        let removed = Setting.all.filter { saved[$0.flag] != nil && self.flags[$0.flag] == nil }.filter {
            self.changed.contains($0.flag) && !self.isAsked($0.flag)
        }
        return overridden + removed.map { "\($0.path) is no longer in the configuration file, and has its default." }
            + (unused.isEmpty ? [] : ["Only control planes use \(unused.joined(separator: ", "))."])
    }

    /// Runs the preflight checks, and takes the node's directories.
    func claimMachine(_ preflight: Preflight) async throws {
        // The marker of an earlier version, which is about to be replaced, may be the only record of the settings.
        let former = self.saved.flagsOrThoseOfLastStart
        do {
            try await preflight.checkAndClaim()
        } catch {
            throw self.explaining(error)
        }
        if self.saved.flags.isEmpty { try self.saved.write(former) }
    }

    /// Makes these the node's saved settings.
    func save() throws {
        try self.saved.write(self.flags)
        try self.saved.write(appliedFile: self.file.flags.merging(["--config": self.filePath ?? ""]) { $1 })
    }
}
