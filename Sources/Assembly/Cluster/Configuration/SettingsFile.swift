internal import Documents
internal import Linux

/// The settings in a file of kind `ClusterConfiguration`, and in the files of the directory `FILE.d` beside it.
///
/// The files in `FILE.d` are read after the main file, in the order of their names. Each key replaces the whole value
/// that earlier files gave it.
package struct SettingsFile: Sendable {
    /// The path of the configuration file that is read unless `--config` names another.
    package static let defaultPath = "/etc/martlet/config.yaml"
    static let apiVersion = "martlet.io/v1"
    static let kind = "ClusterConfiguration"
    private static let bytesMax = 1 << 20

    /// The data directory of the machine's own cluster, for commands that are not told of another.
    package static let dataDirectory =
        Self.directory("dataDirectory", in: Self.defaultPath) ?? ClusterOptions.defaultDataDirectory
    /// The state directory of the machine's own cluster.
    static let stateDirectory =
        Self.directory("stateDirectory", in: Self.defaultPath) ?? ClusterOptions.defaultStateDirectory

    /// The values by flag.
    private(set) var flags: [String: String] = [:]
    /// The path of the file that each value is from, by flag.
    private(set) var origins: [String: String] = [:]

    /// Creates empty settings, for a node without a configuration file.
    init() {}

    /// Reads the files. Only the one at the default path may be missing.
    init(path: String) throws {
        guard path == Self.defaultPath || Files.exists(path) else {
            let remedy = "name another, or forget a saved one with `martlet config unset config`"
            throw BootstrapError(.file, "the configuration file \(path) does not exist: \(remedy)")
        }
        for file in try Self.files(at: path) {
            do {
                try self.add(Files.read(file, upTo: Self.bytesMax), from: file)
            } catch {
                throw BootstrapError(.badOption, "\(file): \(error)")
            }
        }
    }

    /// The files that make up the configuration at `path`, as far as they exist.
    static func files(at path: String) throws -> [String] {
        let names = Files.exists("\(path).d") ? try Files.names(in: "\(path).d").sorted() : []
        let added = names.filter { ($0.hasSuffix(".yaml") || $0.hasSuffix(".yml")) && !$0.hasPrefix(".") }
        // A dangling link must cause an error, instead of silently selecting the defaults.
        return (Files.kind(of: path) == nil ? [] : [path]) + added.map { "\(path).d/\($0)" }
    }

    /// Returns the value of a key that names a directory. It ignores errors elsewhere in the files, because those must
    /// not keep a node from being found and stopped.
    static func directory(_ key: String, in path: String) -> String? {
        ((try? Self.files(at: path)) ?? []).reversed().lazy.compactMap { file in
            (try? YAMLReader.documents(Files.read(file, upTo: Self.bytesMax)))?.compactMap { $0[key]?.string }.first
        }.first
    }

    /// Throws if the default file cannot be read. It may say where the cluster is that a command has not found.
    package static func checkDefault() throws { _ = try SettingsFile(path: Self.defaultPath) }

    /// Adds the settings of one file.
    mutating func add(_ yaml: [UInt8], from file: String) throws {
        let documents = try YAMLReader.documents(yaml).filter { $0 != .null }
        guard let document = documents.first else { return }
        guard document["apiVersion"]?.string?.hasPrefix("kubeadm.") != true else {
            throw BootstrapError(.badOption, "this is a file of kubeadm's, which only `martlet init` and `join` take")
        }
        guard documents.count == 1, var object = document.object, object["apiVersion"]?.string == Self.apiVersion,
            object["kind"]?.string == Self.kind
        else {
            let head = "`apiVersion: \(Self.apiVersion)` and `kind: \(Self.kind)`"
            throw BootstrapError(.badOption, "it must be one YAML document that begins with \(head)")
        }
        object["apiVersion"] = nil
        object["kind"] = nil
        var reader = Reader(directory: Files.parent(file))
        for member in object.members { try reader.read(member.value, at: member.key) }
        let known = Array(Reader.sections) + Setting.all.map(\.path)
        let problems = reader.unknown.prefix(10).map { path, _ in
            "\(path.prefix(200)) is not a key that Martlet supports\(Setting.hint(path, among: known))"
        }
        guard problems.isEmpty else { throw BootstrapError(.badOption, problems.joined(separator: "\n")) }
        for flag in reader.cleared {
            self.flags[flag] = nil
            self.origins[flag] = nil
        }
        for (flag, value) in reader.flags {
            self.flags[flag] = value
            self.origins[flag] = file
        }
    }
}

extension SettingsFile {
    /// Converts the fields of one document to flags, without I/O.
    struct Reader {
        /// The paths that have other keys below them.
        static let sections = Set(
            (Setting.all.map(\.path) + KubeletConfigurationField.all.keys.map { "kubelet.\($0)" }).flatMap { path in
                let keys = path.split(separator: ".")
                return keys.indices.dropFirst().map { keys.prefix($0).joined(separator: ".") }
            }
        )

        /// The base of relative paths.
        let directory: String
        private(set) var flags: [String: String] = [:]
        /// The flags whose keys ask for the default.
        private(set) var cleared: [String] = []
        /// The fields that match no known setting.
        private(set) var unknown: [(path: String, value: JSONValue)] = []

        init(directory: String) { self.directory = directory }

        mutating func read(_ value: JSONValue, at path: String) throws {
            if let setting = Setting.byPath[path == "kubelet.featureGates" ? "featureGates" : path] {
                let isOff = setting.flag == "--audit-log-path" && value == ""
                try self.set(setting, to: isOff ? "" : setting.form.text(of: value, at: path), at: path)
            } else if path.hasPrefix("kubelet."), let field = KubeletConfigurationField.all[String(path.dropFirst(8))] {
                guard let text = try field.form.text(of: value, at: path) else { return }
                do {
                    guard let setting = try Setting.named(field.flag, of: .kubelet, value: text) else { return }
                    try self.set(setting, to: text, at: path)
                } catch let error as BootstrapError {
                    throw BootstrapError(.badOption, "\(path): \(error)")
                }
            } else if Self.sections.contains(path) {
                guard value == .null || value.object != nil else {
                    throw BootstrapError(.badOption, "\(path) must be a map, not \(value.text.prefix(200))")
                }
                if value == .null { self.cleared += Setting.all.filter { $0.path.hasPrefix(path + ".") }.map(\.flag) }
                for member in value.object?.members ?? [] { try self.read(member.value, at: "\(path).\(member.key)") }
            } else if !["kubelet.apiVersion", "kubelet.kind"].contains(path) {
                self.unknown.append((path, value))
            }
        }

        private mutating func set(_ setting: Setting, to text: String?, at path: String) throws {
            guard let text else { return self.cleared.append(setting.flag) }
            let value = setting.resolving(text, in: self.directory)
            if !setting.form.accumulates, let other = self.flags[setting.flag], other != value {
                throw BootstrapError(
                    .badOption,
                    "\(path) is \(value), but another key sets \(setting.flag) to \(other)"
                )
            }
            try self.flags.add(setting, value: value)
        }
    }
}

extension Setting {
    /// The value with a relative path made absolute, since the node is started again from other directories.
    func resolving(_ value: String, in directory: String) -> String {
        let isRelative = self.form == .path && !value.hasPrefix("/") && !["", "-"].contains(value)
        return isRelative ? "\(directory == "/" ? "" : directory)/\(value)" : value
    }
}
