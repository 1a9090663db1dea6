internal import APIServer
internal import ClusterPKI
internal import Documents
internal import HighAvailability
internal import KubernetesClient
internal import Linux
internal import NodeConfiguration
internal import NodeState
internal import Settings
internal import StateFiles
internal import Supervision

/// The files that a helper opens or changes for its process. All others stay closed to that process.
struct FileGrants {
    private static let configurationBytesMax = 4 << 20

    /// The directories below which everything may be read.
    private var trees: [String] = []
    /// The files that may be read.
    private var notes: [String] = []
    /// The files that may be read, replaced and removed.
    private var records: [String]
    /// The files that the settings name, and those that these have named when the process asked for them.
    private var configurations: [String]
    /// The directories with webhooks and policies, which may be listed, and whose manifests may be read.
    private var admissionManifests: [String] = []
    /// The directories that may be made.
    private var directories: [String]
    private let log: String
    private var auditLog: String?

    init(_ options: ClusterOptions, role: ProcessRole) {
        let layout = ClusterLayout(options)
        let sections: [any SettingsSection] =
            role == .api ? [options.apiServer, options.dashboard, options.store] : [options.scheduler]
        self.configurations = sections.flatMap(\.settings).filter { $0.descriptor.traits.contains(.file) }.compactMap(
            \.json.string
        )
        self.log = layout.logFile
        self.directories = [Files.parent(layout.logFile)]
        self.records = [layout.components(of: role).file.path, FindingRecord(layout, .start).file.path]
        guard role == .api else {
            self.trees = [layout.manifests]
            self.directories.append(layout.manifests)
            self.records.append(layout.manifestRecord)
            self.notes = [layout.otherMembers.path]
            return
        }
        // The process owns these directories, but not the files that root has put there since it started.
        self.trees = [layout.pki, layout.store]
        self.notes = [layout.lastBackup.path] + NodePlacement(options).outsideFiles
        self.records += StoreRecord(layout).outerPaths
        self.records += [FindingRecord.Topic.predecessors, .kubeconfig, .syncs].map {
            FindingRecord(layout, $0).file.path
        }
        self.records += [layout.otherMembers.path, SpareKeys(directory: layout.pki).file.path]
        self.auditLog = options.auditLogPath
        if let auditLog { self.directories.append(Files.parent(auditLog)) }
        self.admissionManifests = self.manifestDirectories(of: options.apiServer.admission)
    }

    /// Returns none if the configuration is invalid, which the process reports itself.
    private func manifestDirectories(of admission: AdmissionSection) -> [String] {
        let configuration = try? admission.read { path in
            if self.isWritableByProcess(path) { throw ConfigurationError(description: "\(path) is not trusted") }
        }
        return configuration?.manifestDirectories.values.filter { !self.isWritableByProcess($0) } ?? []
    }

    /// True if a request about a file is to be granted.
    mutating func allows(_ request: PrivilegedHelper.Request) -> Bool {
        let path = request.path
        let flags = OpenFlags(rawValue: request.flags)
        switch request.action {
        case .status: return true
        case .open where flags == [.writeOnly, .create, .append]: return path == self.log || path == self.auditLog
        case .open where flags == .directory && path == self.auditLog.map(Files.parent): return true
        case .open: return flags.isSubset(of: [.directory, .nonblocking]) && self.allowsReading(path)
        case .connect: return self.isConfigured(path)
        case .replace: return self.records.contains(path)
        case .remove: return self.records.contains(path) || self.isRotatedAuditLog(path)
        case .rename:
            return path == self.auditLog && self.isRotatedAuditLog(String(decoding: request.bytes, as: UTF8.self))
        case .makeDirectories: return self.directories.contains(path)
        case .task: return false
        }
    }

    private mutating func allowsReading(_ path: String) -> Bool {
        self.isInTree(path) || self.records.contains(path) || self.notes.contains(path)
            || self.isOfAdmissionManifests(path) || self.isConfigured(path)
    }

    private func isOfAdmissionManifests(_ path: String) -> Bool {
        self.admissionManifests.contains { $0 == path || ($0 == Files.parent(path) && ManifestFiles.isManifest(path)) }
    }

    private func isInTree(_ path: String) -> Bool {
        self.trees.contains { tree in
            (path + "/").hasPrefix(tree + "/") && !path.trimmingPrefix(tree).split(separator: "/").contains("..")
        }
    }

    private func isRotatedAuditLog(_ path: String) -> Bool {
        self.auditLog.flatMap { AuditLogName($0).time(ofRotated: path) } != nil
    }

    /// True for a file that the settings name, directly or through other files. An admission configuration, for
    /// example, names a kubeconfig, which names a key.
    private mutating func isConfigured(_ path: String) -> Bool {
        if self.configurations.contains(path) { return true }
        let isDirectory = Files.exists(path + "/.")
        guard let wanted = Files.identity(of: path), !isDirectory else { return false }
        var next = self.configurations
        var seen = Set(self.configurations)
        while let file = next.popLast() {
            if Files.identity(of: file).map({ $0 == wanted }) == true {
                // A plugin must stay reachable while the file that has named it is faulty.
                if file == path { self.configurations.append(path) }
                return true
            }
            guard !self.isWritableByProcess(file) else { continue }
            next += Self.paths(namedIn: file).filter { seen.insert($0).inserted }
        }
        return false
    }

    /// The process could name any file in one that it can write.
    private func isWritableByProcess(_ file: String) -> Bool {
        guard let place = Files.realPath(file) else { return true }
        let own = self.trees + self.records + [self.log, self.auditLog].compactMap(\.self)
        return own.compactMap(Files.realPath).contains { (place + "/").hasPrefix($0 + "/") }
    }

    /// Returns the texts in a YAML or JSON file that are the paths of existing files.
    private static func paths(namedIn file: String) -> [String] {
        func texts(in value: JSONValue) -> [String] {
            let parts = value.array ?? value.object?.map(\.value)
            return parts?.flatMap(texts) ?? [value.string].compactMap(\.self)
        }
        guard (try? FileStamp(file)) != nil, let bytes = try? Files.read(file, upTo: Self.configurationBytesMax),
            let document = try? YAMLReader.value(bytes), document.object != nil
        else { return [] }
        let names = texts(in: document).map { String($0.trimmingPrefix("unix://").trimmingPrefix("unix:")) }
        return names.map { $0.hasPrefix("/") ? $0 : "\(Files.parent(file))/\($0)" }.filter(Files.exists)
    }
}
