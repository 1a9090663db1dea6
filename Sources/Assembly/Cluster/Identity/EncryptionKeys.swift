internal import APIServer
internal import Identity
internal import Linux
internal import Store

/// The file with the keys under which a cluster's secrets lie in its store.
package enum EncryptionKeys {
    private static let secretBytes = 32

    /// Makes the file if there is none. Throws where the store holds what only a lost file can open.
    static func prepare(_ path: String, for store: any KeyValueStore) async throws {
        guard try KeyFile.read(path) == nil else { return }
        if let sealed = try await EncryptionFile.firstSealed(in: store) {
            throw BootstrapError(
                .file,
                "\(path) is missing, and with it the key \(sealed.by), without which \(sealed.key) and other "
                    + "secrets in the store cannot be read: put the file back from a backup. If there is none, "
                    + "`martlet secrets init --data-dir \(Files.parent(Files.parent(path)))` makes new keys; "
                    + "secrets encrypted with the old ones can then only be deleted"
            )
        }
        try Self.make(path)
    }

    /// Throws if the change to or from a user's EncryptionConfiguration would leave Secrets that cannot be read.
    /// - Parameter path: the cluster's own file.
    static func check(_ path: String, replacedBy userPath: String?, for store: any KeyValueStore) async throws {
        let (start, end) = (Array("/registry/secrets/".utf8), Array("/registry/secrets0".utf8))
        guard let secret = try await store.list(start: start, end: end, limit: 1, revision: 0).values.first else {
            return
        }
        // An encrypted value begins with k8s:enc:PROVIDER:VERSION:NAME:.
        let parts = String(decoding: secret.value.prefix(200), as: UTF8.self).split(separator: ":")
        guard parts.count > 5, parts.starts(with: ["k8s", "enc"]) else { return }
        let (name, active) = (parts[4], userPath ?? path)
        // After `martlet secrets init` the cluster goes on without the keys that it has lost.
        guard userPath != nil || !name.hasPrefix("key-"), try KeyFile.read(active)?.contains(String(name)) == false
        else {
            return
        }
        let source = name.hasPrefix("key-") ? path : "the former --encryption-provider-config"
        throw BootstrapError(
            .badOption,
            "Secrets in the store are encrypted with \(name), which \(active) does not have: copy its "
                + "\(parts[2]) provider from \(source) into that file, after the others. The API server then "
                + "encrypts all Secrets anew"
        )
    }

    /// Makes a file with a new key where there is none.
    package static func make(_ path: String) throws {
        guard try KeyFile.read(path) == nil else {
            throw BootstrapError(.badOption, "\(path) already exists: `martlet secrets rotate` adds a new key to it")
        }
        try KeyFile.write(EncryptionFile.initial(secret: Self.secret()), to: path, mode: 0o600)
    }

    /// Puts a new key before those in the file; returns the new keys' names.
    static func rotate(_ path: String) throws -> [String] {
        guard let yaml = try KeyFile.read(path) else {
            throw BootstrapError(.badOption, "\(path): there is no such file, and so no cluster whose key to rotate")
        }
        let (rotated, names) = try EncryptionFile.rotated(yaml, makeSecret: Self.secret)
        try KeyFile.write(rotated, to: path, mode: 0o600)
        return names
    }

    static func secret() -> [UInt8] {
        var generator = SystemRandomNumberGenerator()
        return (0..<Self.secretBytes).map { _ in UInt8.random(in: .min ... .max, using: &generator) }
    }

    /// Makes a new primary key in the file at `path`, and on all other control planes of the node's cluster.
    /// - Returns: the names of the new keys.
    /// - Throws: `BootstrapError` if the user's own EncryptionConfiguration has the keys.
    package static func rotate(_ path: String, ofNodeIn dataDirectory: String) async throws -> [String] {
        let installed = try? InstalledNode.options(in: dataDirectory)
        if let file = installed?.userEncryptionPath {
            throw BootstrapError(.badOption, "the keys of this cluster are in \(file): add the new one there")
        }
        // Where there may be other control planes, all must know the key before any uses it.
        let rotation = try installed.flatMap { $0.isMultiNode ? try KeyRotation($0) : nil }
        return try await rotation?.rotateEncryptionKey() ?? Self.rotate(path)
    }
}
