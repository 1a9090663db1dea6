internal import Linux
internal import StateFiles
internal import Supervision

/// The record of what a node has made outside its own directories. Nothing else is ever replaced or removed there.
/// Its calls block.
///
///     directory /opt/cni
///     mount /var/lib/kubelet
///     file /opt/cni/bin/bridge VERSION VERSION-OF-ITS-SOURCE
///     network /etc/cni/net.d
package struct HostPathRecord: Sendable {
    /// The kind of an entry.
    package enum Kind: String {
        case directory, mount, file
        /// The pod network's configuration, in a directory that others write to as well.
        case network
    }

    /// The lines, each as its words. They are not stored as JSON, since the Debian package's `postrm` reads them.
    struct Content: LinesValue {
        static let version = 1

        var entries: [[String]] = []

        var lines: [String] { self.entries.map { $0.joined(separator: " ") } }

        func encoded() -> [UInt8] { Array(self.lines.map { $0 + "\n" }.joined().utf8) }
    }

    let file: NodeStateFile<Content>

    package init(_ layout: ClusterLayout) {
        self.file = layout.file("\(layout.dataDirectory)/host-paths", formerly: .fields)
    }

    /// True if the record has this entry.
    package func has(_ kind: Kind, _ path: String) -> Bool { self.entries(kind)[path] != nil }

    /// Adds or replaces an entry.
    package func add(_ kind: Kind, _ path: String, details: [String] = []) throws {
        guard self.entries(kind)[path] != details else { return }
        try self.file.write(Content(entries: self.all(besides: kind, path) + [[kind.rawValue, path] + details]))
    }

    /// Removes an entry. This never fails, since a full disk must not keep a node from stopping, and an entry whose
    /// subject is gone does no harm.
    package func forget(_ kind: Kind, _ path: String) {
        if self.has(kind, path) { try? self.file.write(Content(entries: self.all(besides: kind, path))) }
    }

    /// Creates a directory and those above it, as far as they are missing.
    package func makeDirectory(_ path: String, mode: UInt32 = 0o755) throws {
        guard !Files.exists(path) else { return }
        try self.makeDirectory(Files.parent(path))
        try Files.makeRestricted(path, mode: mode)
        try self.add(.directory, path)
    }

    /// Writes a file, unless somebody else has created or changed it, or it was made from this source before.
    /// - Parameter source: a word that changes whenever the content does.
    package func install(_ path: String, from source: String, mode: UInt32, content: () throws -> [UInt8]) throws {
        if Files.kind(of: path) != nil {
            guard let details = self.entries(.file)[path], details.first == Self.version(of: path),
                details.last != source
            else { return }
        }
        try self.makeDirectory(Files.parent(path))
        try Files.replace(path, with: content(), mode: mode)
        try self.add(.file, path, details: [Self.version(of: path) ?? "unknown", source])
    }

    /// Removes the files that nobody has changed since, and then the directories that are empty.
    package func removeFilesAndDirectories() throws {
        for (path, details) in self.entries(.file) {
            if details.first == Self.version(of: path) { try Files.remove(path) }
            self.forget(.file, path)
        }
        for path in self.entries(.directory).keys.sorted(by: >) where (try? Files.removeDirectory(path)) != nil {
            self.forget(.directory, path)
        }
    }

    /// A word that changes when a file does; nil if there is no regular file.
    package static func version(of path: String) -> String? {
        (try? FileStamp(path)).map { "\($0.inode ?? 0):\($0.sizeBytes):\($0.modifiedSeconds)" }
    }

    /// The details of the entries of one kind, by path.
    private func entries(_ kind: Kind) -> [String: [String]] {
        var entries: [String: [String]] = [:]
        for words in self.all where words.count >= 2 && words[0] == kind.rawValue {
            entries[words[1]] = Array(words.dropFirst(2))
        }
        return entries
    }

    /// A damaged record has no entries, so that nothing is removed on its word.
    private var all: [[String]] { (try? self.file.read())?.entries ?? [] }

    private func all(besides kind: Kind, _ path: String) -> [[String]] {
        self.all.filter { !$0.starts(with: [kind.rawValue, path]) }
    }
}

extension HostPathRecord.Content {
    init(lines: [String]) { self.init(entries: lines.map { $0.parts(" ") }) }

    init(decoding bytes: [UInt8]) { self.init(lines: String(decoding: bytes, as: UTF8.self).parts("\n")) }
}
