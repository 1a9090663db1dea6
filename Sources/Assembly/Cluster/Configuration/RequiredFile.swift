internal import Identity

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
