internal import Documents
internal import Linux

/// A file of kind `KubeletConfiguration`, translated to the equivalent kubelet flags. Each setting therefore has a
/// single meaning, and flags that follow on the command line override the file.
package struct KubeletConfigurationFile {
    private static let version = "kubelet.config.k8s.io/v1beta1"
    private static let kind = "KubeletConfiguration"

    /// The flags that the file's fields stand for, each as `--flag=value`.
    package private(set) var arguments: [String] = []
    /// The fields that are set in the file but that this kubelet does not support.
    package private(set) var fieldsWithoutEffect: [String] = []
    /// The base directory for relative paths.
    private let directory: String

    /// Reads the file at a path. Throws if it cannot be read or is not a valid KubeletConfiguration.
    package init(path: String) throws {
        let value: JSONValue
        do {
            value = try YAMLReader.value(try Files.read(path))
        } catch {
            throw BootstrapError(.file, "--config \(path): \(error)")
        }
        let parent = path.contains("/") ? Files.parent(path) : "."
        do {
            try self.init(value, directory: parent)
        } catch let error as BootstrapError {
            throw BootstrapError(error.code, "--config \(path): \(error.message)")
        }
    }

    init(_ value: JSONValue, directory: String) throws {
        self.directory = directory
        guard value["apiVersion"]?.string == Self.version, value["kind"]?.string == Self.kind else {
            throw BootstrapError(.badOption, "not a \(Self.kind) of \(Self.version)")
        }
        for member in value.object?.members ?? [] where member.key != "apiVersion" && member.key != "kind" {
            try self.read(member.value, at: member.key)
        }
    }

    private mutating func read(_ value: JSONValue, at path: String) throws {
        if let field = KubeletConfigurationField.all[path] {
            guard let text = try field.form.text(of: value, at: path) else { return }
            let isRelative = field.form == .path && !text.hasPrefix("/")
            self.arguments.append("--\(field.flag)=\(isRelative ? "\(self.directory)/\(text)" : text)")
        } else if case .object(let object) = value,
            KubeletConfigurationField.all.keys.contains(where: { $0.hasPrefix(path + ".") })
        {
            for member in object.members { try self.read(member.value, at: "\(path).\(member.key)") }
        } else if !Self.isEmpty(value) {
            self.fieldsWithoutEffect.append(path)
        }
    }

    /// True for a zero value. It counts as unset, because tools write many fields with their zero values.
    static func isEmpty(_ value: JSONValue) -> Bool {
        switch value {
        case .null, .integer(0), .bool(false), .string(""), .string("0s"), .string("0"): true
        case .array(let values): values.isEmpty
        case .object(let object): object.members.allSatisfy { Self.isEmpty($0.value) }
        default: false
        }
    }
}
