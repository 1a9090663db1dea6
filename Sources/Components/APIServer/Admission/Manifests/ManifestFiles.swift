internal import Documents
internal import Linux

/// The files of a `staticManifestsDir` at one moment.
package struct ManifestFiles: Sendable {
    /// The largest size of all files together.
    private static let bytesMax = 16 << 20
    /// Neither a path nor YAML can contain this character.
    private static let terminator = "\0"

    /// The files that are not empty, in the order of their names.
    let files: [(path: String, text: String)]

    /// True if a file with this name is read. Others, such as an editor's backups, are passed over.
    package static func isManifest(_ name: String) -> Bool {
        [".yaml", ".yml", ".json"].contains { name.lowercased().hasSuffix($0) }
    }

    /// Returns the paths and contents of a directory's manifests as one text, which `ReloadedFile` can follow.
    /// - Throws: if the directory or one of its manifests cannot be read.
    static func text(of directory: String) throws -> String {
        var result = ""
        for name in try Files.names(in: directory) where Self.isManifest(name) {
            let path = "\(directory)/\(name)"
            guard !Files.exists(path + "/.") else { continue }
            let text = try ReloadedFile.read(path)
            guard !text.utf8.contains(0) else { throw ConfigurationError(description: "read \(path): not text") }
            if !text.isEmpty { result += path + Self.terminator + text + Self.terminator }
            guard result.utf8.count <= Self.bytesMax else {
                throw ConfigurationError(description: "the manifests have more than \(Self.bytesMax) bytes together")
            }
        }
        return result
    }

    /// Splits a result of `text(of:)`.
    init(_ text: String) {
        let parts = text.utf8.split(separator: 0).map { String(decoding: $0, as: UTF8.self) }
        self.files = stride(from: 1, to: parts.count, by: 2).map { (parts[$0 - 1], parts[$0]) }
    }

    /// The digest that kube-apiserver has for the same files.
    var hash: String {
        self.files.isEmpty ? "" : HashText.sha256(self.files.map { $0.text + Self.terminator }.joined())
    }
}
