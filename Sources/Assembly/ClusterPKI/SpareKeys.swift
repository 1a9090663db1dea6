internal import Linux
package import Logging
internal import NodeState
package import StateFiles

/// A copy of the `SharedKeys` with which a control plane has last served, from which lost and damaged files are put
/// back. It lies beside `pki/`, so that it outlasts the loss of that directory.
package struct SpareKeys: Sendable {
    /// The pairs of files that an operator removes in order to get a new key.
    private static let pairs =
        ClusterAuthority.allCases.map { ["\($0.rawValue).crt", "\($0.rawValue).key"] } + [["sa.key", "sa.pub"]]

    /// The path of `pki/`.
    let directory: String

    package init(directory: String) { self.directory = directory }

    package var file: NodeStateFile<String> { ClusterLayout.spareKeys(of: self.directory) }
    private var keys: SharedKeys? { (try? self.file.read()).flatMap(SharedKeys.init(json:)) }

    /// Copies the files, which must be known to work.
    package func save() throws { try self.file.write(SharedKeys(directory: self.directory).json) }

    /// Gives a copy of `pki/` its own spare keys, which may be the only sound ones.
    package func copy(besides directory: String) throws {
        if let text = try? self.file.read() { try SpareKeys(directory: directory).file.write(text) }
    }

    /// Takes over the files that Martlet has just changed. If the copy is lost, it takes over the others as well.
    func follow(_ change: (inout SharedKeys) -> Void) throws {
        guard var keys = self.keys ?? (try? SharedKeys(directory: self.directory)) else { return }
        change(&keys)
        try self.file.write(keys.json)
    }

    /// Puts back the files that are lost or damaged, and logs each.
    package func repair(logger: Logger) throws {
        guard let keys = self.keys, !SharedKeys.isBeingWritten(in: self.directory) else { return }
        var found: [String: [UInt8]] = [:]
        for name in keys.files.keys { found[name] = try self.original(name).read() }
        let names = Self.needRepair(found, keys: keys.files)
        if !names.isEmpty { try Files.makeRestricted(self.directory) }
        for name in names {
            try self.original(name).restore(logger: logger) { try keys.write(file: name, to: self.directory) }
        }
    }

    private func original(_ name: String) -> RestorableFile { RestorableFile(path: "\(self.directory)/\(name)") }

    /// Returns the names of the files to put back. It does no I/O.
    /// - Parameter found: the content of the files that exist, by name.
    static func needRepair(_ found: [String: [UInt8]], keys: [String: String]) -> [String] {
        let removed = Self.pairs.filter { $0.allSatisfy { found[$0] == nil } }
        let isOnPurpose = removed.count < Self.pairs.count
        return keys.keys.sorted().filter { name in
            // Removing a former key is how an operator ends the trust in it at once.
            let mayBeRemoved = removed.joined().contains(name) || name.contains("-previous.")
            guard let bytes = found[name] else { return !isOnPurpose || !mayBeRemoved }
            return RestorableFile.isDamaged(bytes, copyOf: Array((keys[name] ?? "").utf8))
        }
    }
}
