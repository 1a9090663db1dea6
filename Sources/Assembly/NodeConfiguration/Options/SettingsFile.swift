internal import Documents
internal import Linux
internal import Reporting
internal import Settings

/// The settings in a file of kind `ClusterConfiguration`, and in the files of the directory `FILE.d` beside it.
///
/// The files in `FILE.d` are read after the main file, in the order of their names. Each key replaces the whole value
/// that earlier files gave it.
package enum SettingsFile {
    /// The path of the configuration file that is read unless `--config` names another.
    package static let defaultPath = "/etc/martlet/config.yaml"
    package static let apiVersion = "martlet.io/v1"
    package static let kind = "ClusterConfiguration"
    private static let bytesMax = 1 << 20

    /// The data directory of the machine's own cluster, for commands that are not told of another.
    package static let dataDirectory = Self.directory(\.$dataDirectory, in: Self.defaultPath)
    /// The state directory of the machine's own cluster.
    package static let stateDirectory = Self.directory(\.$stateDirectory, in: Self.defaultPath)

    /// Reads the files. Only the one at the default path may be missing. All other problems stay in the document.
    package static func read(_ path: String) throws -> NodeDocument {
        guard path == Self.defaultPath || Files.exists(path) else {
            let remedy = "name another, or forget a saved one with \(command: .unsetConfig(key: "config"))"
            throw BootstrapError(.file, "the configuration file \(path) does not exist: \(remedy)")
        }
        var settings = NodeDocument()
        for file in try Self.files(at: path) {
            do {
                settings.merge(try Self.document(Files.read(file, upTo: Self.bytesMax), from: file))
            } catch {
                settings.otherProblems.add("\(file): \(error)", at: .file(file, line: nil))
            }
        }
        return settings
    }

    /// The files that make up the configuration at `path`, as far as they exist.
    package static func files(at path: String) throws -> [String] {
        let names = Files.exists("\(path).d") ? try Files.names(in: "\(path).d").sorted() : []
        let added = names.filter { ($0.hasSuffix(".yaml") || $0.hasSuffix(".yml")) && !$0.hasPrefix(".") }
        // A dangling link must cause an error, instead of silently selecting the defaults.
        return (Files.kind(of: path) == nil ? [] : [path]) + added.map { "\(path).d/\($0)" }
    }

    /// Returns the value of a setting that names a directory. It ignores errors elsewhere in the files, because those
    /// must not keep a node from being found and stopped.
    static func directory(_ setting: KeyPath<NodeSettings, Setting<String>>, in path: String) -> String {
        let usual = NodeSettings.defaults[keyPath: setting]
        let given = ((try? Self.files(at: path)) ?? []).reversed().lazy.compactMap { file in
            let documents = try? YAMLReader.documents(Files.read(file, upTo: Self.bytesMax))
            return documents?.compactMap { $0[usual.descriptor.key]?.string?.nonEmpty }.first
        }
        return given.first ?? usual.wrappedValue
    }

    /// Throws if the default file cannot be read. It may say where the cluster is that a command has not found.
    package static func checkDefault() throws { try Self.read(Self.defaultPath).problems.check() }

    /// Returns the settings of one file. Throws if it is not a file of this kind.
    static func document(_ yaml: [UInt8], from file: String) throws -> NodeDocument {
        var settings = NodeDocument()
        let documents = try YAMLReader.documents(yaml).filter { $0 != .null }
        guard let document = documents.first else { return settings }
        guard document["apiVersion"]?.string?.hasPrefix("kubeadm.") != true else {
            throw BootstrapError(.badOption, "this is a file of kubeadm's, which only `martlet init` and `join` take")
        }
        guard documents.count == 1, let object = document.object, object["apiVersion"]?.string == Self.apiVersion,
            object["kind"]?.string == Self.kind
        else {
            let head = "`apiVersion: \(Self.apiVersion)` and `kind: \(Self.kind)`"
            throw BootstrapError(.badOption, "it must be one YAML document that begins with \(head)")
        }
        settings.read(object, from: NodeDocument.Source(path: file, directory: Files.parent(file), yaml: yaml))
        return settings
    }

    /// The JSON schema (draft 7) of the file, for editors.
    package static var jsonSchema: String {
        var root = NodeSettings.schema.jsonSchema()
        var properties = root["properties"]?.object ?? JSONObject()
        properties["apiVersion"] = ["const": .string(Self.apiVersion)]
        properties["kind"] = ["const": .string(Self.kind)]
        root["$schema"] = "http://json-schema.org/draft-07/schema#"
        root["title"] = .string(Self.kind)
        root["required"] = ["apiVersion", "kind"]
        root["properties"] = .object(properties)
        return JSONValue.object(root).text
    }

    /// The reference page of the user guide, in Markdown.
    package static var referencePage: String {
        """
        # Configuration reference

        Look up every key of the configuration file, with its flag and its default.

        [Configuration](Configuration.md) says how the file works.
        `martlet config explain --markdown` prints this page.

        A pasted KubeletConfiguration may also have `clusterDomain` and `featureGates`, which set `networking.dnsDomain`
        and the top-level `featureGates`.

        """ + NodeSettings.schema.markdown
    }
}
