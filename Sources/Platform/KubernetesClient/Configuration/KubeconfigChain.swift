internal import Credentials
internal import FoundationEssentials
internal import Glibc
internal import Linux

/// The user's kubeconfig files as documents, so that an edit keeps the fields that `Kubeconfig` does not know.
///
/// The first file that has an entry of a name supplies it, and receives its changes.
package struct KubeconfigChain {
    /// The kinds of named entries.
    package enum Section: String, CaseIterable {
        case cluster, context, user

        package var list: String { self.rawValue + "s" }
    }

    /// The keys that name a file whose content can also stand under the same key with `-data`.
    package static let embeddableKeys = ["certificate-authority", "client-certificate", "client-key"]
    private static let clusterPath = "/etc/martlet/admin.kubeconfig"

    /// There is at least one. The content of a missing file is null.
    private var files: [(path: String, content: JSONValue)]

    /// Reads `--kubeconfig`, or else the files in KUBECONFIG, ~/.kube/config, or that of this machine's cluster.
    package init(explicit: String?) throws {
        var paths =
            explicit?.nonEmpty.map { [$0] } ?? (CurrentProcess.environment("KUBECONFIG") ?? "").parts(":").distinct
        if paths.isEmpty {
            let home = (CurrentProcess.environment("HOME") ?? "") + "/.kube/config"
            paths = [!Files.exists(home) && access(Self.clusterPath, R_OK) == 0 ? Self.clusterPath : home]
        }
        self.files = try paths.map { path in
            do {
                let content = try YAMLReader.value(Array((try KeyFile.read(path) ?? "").utf8))
                guard content == .null || content.object != nil else {
                    throw ClientError(.invalidConfiguration, "it is not a kubeconfig")
                }
                return (path, content)
            } catch {
                throw ClientError(
                    .invalidConfiguration,
                    "error loading config file \"\(path)\": \((error as? ClientError)?.message ?? "\(error)")"
                )
            }
        }
    }

    /// The file that receives new entries.
    package var defaultPath: String { self.files[self.defaultIndex].path }

    private var defaultIndex: Int { self.files.firstIndex { Files.exists($0.path) } ?? self.files.count - 1 }

    package var currentContext: String {
        self.files.first { !$0.content.text("current-context").isEmpty }?.content.text("current-context") ?? ""
    }

    package func names(of section: Section) -> [String] {
        self.files.flatMap { $0.content.list(section.list).compactMap { $0["name"]?.plainText } }.distinct.sorted()
    }

    /// Returns an entry, whose relative paths are resolved against the directory of its file if `isResolved`.
    package func entry(_ section: Section, _ name: String, isResolved: Bool = true) -> JSONValue? {
        guard let (file, place) = self.locate(section, name) else { return .none }
        var entry = self.files[file].content.list(section.list)[place][section.rawValue] ?? [:]
        let directory = URL(filePath: self.files[file].path).deletingLastPathComponent().path
        let program = entry.text("exec.command").contains("/") ? ["exec.command"] : []
        for key in Self.embeddableKeys + ["tokenFile"] + program where isResolved {
            let path = entry.text(key)
            if !path.isEmpty, !path.hasPrefix("/") { entry[at: key] = .string("\(directory)/\(path)") }
        }
        return entry
    }

    /// Writes an entry to its file, or removes it from there if it is nil.
    /// - Parameter other: an entry whose file is to be taken instead.
    package mutating func write(_ section: Section, _ name: String, entry: JSONValue?, beside other: String? = nil)
        throws
    {
        let file = self.locate(section, other ?? name)?.file ?? self.defaultIndex
        var list = self.files[file].content.list(section.list).filter { $0["name"]?.plainText != name }
        if let entry { list.append(["name": .string(name), section.rawValue: entry]) }
        list.sort { $0.text("name") < $1.text("name") }
        try self.write(list.isEmpty ? .null : .array(list), as: section.list, to: file)
    }

    package mutating func write(currentContext name: String) throws {
        let holder = name.isEmpty ? self.files.firstIndex { !$0.content.text("current-context").isEmpty } : nil
        try self.write(.string(name), as: "current-context", to: holder ?? self.defaultIndex)
    }

    /// A kubeconfig without entries.
    package static let empty: JSONValue = [
        "kind": "Config", "apiVersion": "v1", "clusters": nil, "users": nil, "contexts": nil,
        "current-context": "",
    ]

    private mutating func write(_ value: JSONValue, as key: String, to file: Int) throws {
        var content = Self.empty
        for member in self.files[file].content.members("") { content[at: "", key: member.key] = member.value }
        content[at: key] = value
        // The file is replaced, which must not happen to /dev/null.
        let path = URL(filePath: self.files[file].path).resolvingSymlinksInPath().path
        guard Files.kind(of: path) ?? .file == .file else {
            throw ClientError(.invalidConfiguration, "\(path) is not a regular file")
        }
        guard !Files.exists(path) || access(path, W_OK) == 0 else {
            throw SyscallError(call: "open", object: path, errno: errno)
        }
        try Files.makeDirectories(Files.parent(path))
        // kubectl takes the same lock.
        let lock = self.files[file].path + ".lock"
        _ = try Descriptor(path: lock, [.writeOnly, .create, .exclusive], mode: 0o600)
        defer { try? Files.remove(lock) }
        guard try KubeconfigChain(explicit: path).files[0].content == self.files[file].content else {
            throw ClientError(.invalidConfiguration, "another program has just changed \(path): try again")
        }
        try KeyFile.update(path, with: YAMLWriter.text(content.sorted))
        self.files[file].content = content
    }

    private func locate(_ section: Section, _ name: String) -> (file: Int, place: Int)? {
        for (index, file) in self.files.enumerated() {
            let place = file.content.list(section.list).firstIndex { $0["name"]?.plainText == name }
            if let place { return (index, place) }
        }
        return nil
    }

    /// Replaces the files that an entry names under `keys` with their content.
    package static func embed(_ keys: [String] = Self.embeddableKeys, in entry: inout JSONValue) throws {
        for key in keys where !entry.text(key).isEmpty {
            entry[at: key + "-data"] = .string(Base64.encode(try Files.read(entry.text(key))))
            entry[at: key] = nil
        }
    }
}
