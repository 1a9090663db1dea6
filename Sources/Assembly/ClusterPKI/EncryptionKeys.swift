internal import APIServer
internal import Documents
internal import Identity
internal import Linux
internal import Node
internal import NodeConfiguration
package import NodeState
internal import Reporting
package import Store
internal import Supervision

/// The file with the keys that encrypt a cluster's Secrets at rest.
package enum EncryptionKeys {
    private static let secretBytes = 32

    /// Creates the file if it is missing. Throws instead if the store holds data that was encrypted with a lost file.
    package static func prepare(_ path: String, for store: any KeyValueStore) async throws {
        guard try KeyFile.read(path) == nil else { return }
        if let sealed = try await EncryptionFile.firstSealed(in: store) {
            let name = sealed.origin.joined(separator: ":")
            throw BootstrapError(
                .file,
                "\(path) is missing, and with it the key \(name), without which \(sealed.key) and other "
                    + "secrets in the store cannot be read: put the file back from a backup. If there is none, "
                    + "`martlet secrets init --data-dir \(Files.parent(Files.parent(path)))` makes new keys; "
                    + "secrets encrypted with the old ones can then only be deleted"
            )
        }
        try Self.make(path)
    }

    /// Throws if the change to or from a user's EncryptionConfiguration would leave objects that cannot be read.
    package static func checkChange(in layout: ClusterLayout, to userPath: String?, for store: any KeyValueStore)
        async throws
    {
        let record = layout.userEncryption
        // Without the record, the objects are checked all the same.
        guard record.readOrEmpty().first != userPath || record.damage != nil else { return }
        let former = record.readOrEmpty().first ?? layout.encryption
        let active = userPath ?? layout.encryption
        let known = try RequiredFile.encryptionKeyNames(in: active)
        let unreadable = try await EncryptionFile.firstSealed(in: store) { sealed in
            // The cluster's own file is only for Secrets.
            let isCovered = userPath != nil || sealed.key.hasPrefix("/registry/secrets/")
            return !isCovered || !known.contains(sealed.origin.last ?? "")
        }
        if let unreadable, let provider = unreadable.origin.first, let name = unreadable.origin.last {
            // The API server can write the cluster's own file, which therefore must not lead it to a plugin's socket.
            let remedy =
                provider == "kms" && userPath == nil
                ? "first put that file's aesgcm provider before the others there, and write all Secrets anew"
                : "copy its \(provider) provider into that file, after the others"
            throw BootstrapError(
                .badOption,
                "\(unreadable.key) is encrypted with the key \(name), which \(active) does not have for it: keep "
                    + "\(former), or \(remedy)"
            )
        }
        try record.update([userPath].compactMap(\.self))
    }

    /// Makes a file with a new key where there is none.
    package static func make(_ path: String) throws {
        guard try KeyFile.read(path) == nil else {
            throw BootstrapError(.badOption, "\(path) already exists: \(command: .rotateSecrets) adds a new key to it")
        }
        try Self.write(EncryptionFile.initial(secret: Self.secret()), to: path)
    }

    private static func write(_ yaml: String, to path: String) throws {
        // The copy comes first: one that lacked a key in use would put a file without that key back.
        try SpareKeys(directory: Files.parent(path)).follow { $0.files[ClusterLayout.encryptionName] = yaml }
        try KeyFile.write(yaml, to: path, mode: 0o600)
    }

    /// Puts a new key before those in the file; returns the new keys' names.
    static func rotate(_ path: String) throws -> [String] {
        guard let yaml = try KeyFile.read(path) else {
            throw BootstrapError(.badOption, "\(path): there is no such file, and so no cluster whose key to rotate")
        }
        let (rotated, names) = try EncryptionFile.rotated(yaml, makeSecret: Self.secret)
        try Self.write(rotated, to: path)
        return names
    }

    package static func secret() -> [UInt8] {
        var generator = SystemRandomNumberGenerator()
        return (0..<Self.secretBytes).map { _ in UInt8.random(in: .min ... .max, using: &generator) }
    }

    /// Makes a new primary key in the file at `path`, and on all other control planes of the node's cluster.
    /// - Returns: the names of the new keys.
    /// - Throws: `BootstrapError` if the user's own EncryptionConfiguration has the keys.
    package static func rotate(_ path: String, ofNodeIn dataDirectory: String) async throws -> [String] {
        let installed = try? InstalledNode.options(in: dataDirectory)
        if let file = installed?.apiServer.encryptionConfigFile {
            throw BootstrapError(.badOption, "the keys of this cluster are in \(file): add the new one there")
        }
        // Where there may be other control planes, all must know the key before any uses it.
        let rotation = try installed.flatMap { $0.isMultiNode ? try KeyRotation($0) : nil }
        return try await NodeOperation.run(.encryptionKeyRotation, in: dataDirectory) { operation in
            if let rotation { return try await rotation.rotateEncryptionKey(as: operation) }
            try await operation.begin("add the new key", leaving: .settled)
            return try Self.rotate(path)
        }
    }
}
