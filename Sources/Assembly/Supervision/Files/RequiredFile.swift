internal import Documents
internal import Identity
internal import Reporting

/// A file that must exist.
package enum RequiredFile {
    /// Returns the file's text. Throws `BootstrapError` if it is missing.
    package static func read(_ path: String) throws -> String {
        guard let text = try KeyFile.read(path) else { throw BootstrapError(.file, "\(path) does not exist") }
        return text
    }

    /// Returns the file's text. Throws an error that names the flag if the path is nil or the file is missing.
    package static func read(_ path: String?, flag: String) throws -> String {
        guard let path else { throw BootstrapError(.badOption, "\(flag) is missing") }
        guard let text = try KeyFile.read(path) else { throw BootstrapError(.file, "\(flag): \(path) does not exist") }
        return text
    }
}

extension RequiredFile {
    /// Returns the names of the keys and KMS plugins in an EncryptionConfiguration. Throws for any other kind of file.
    package static func encryptionKeyNames(in path: String) throws -> [String] {
        let flag = "--encryption-provider-config"
        let text = try Self.read(path, flag: flag)
        guard let file = try? YAMLReader.value(Array(text.utf8)), file["kind"] == "EncryptionConfiguration" else {
            throw BootstrapError(.badOption, "\(flag) \(path) is not a file of kind EncryptionConfiguration")
        }
        let providers = (file["resources"]?.array ?? []).flatMap { $0["providers"]?.array ?? [] }
        return providers.flatMap { $0.object?.members ?? [] }.flatMap { provider in
            (provider.value["keys"]?.array ?? [provider.value]).compactMap { $0["name"]?.string }
        }
    }
}
