internal import ArgumentParser

/// `martlet secrets`: the keys under which a cluster's secrets lie in its store.
struct SecretsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "secrets",
        abstract: "Look after the keys under which secrets lie in the store.",
        subcommands: [Initialize.self, Rotate.self]
    )

    struct Initialize: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "init",
            abstract: "Make new keys where the file with the old ones is lost for good.",
            discussion: "Secrets under the old keys cannot be read any more; `kubectl delete secret` removes them."
        )

        @OptionGroup var cluster: ClusterFlags

        func run() async throws {
            let path = ClusterLayout(try self.cluster.options()).encryption
            try EncryptionKeys.make(path)
            Console().line("made \(path) with a new key")
        }
    }

    struct Rotate: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Make a new key: a running server writes all secrets anew under it within seconds."
        )

        @OptionGroup var cluster: ClusterFlags

        func run() async throws {
            let path = ClusterLayout(try self.cluster.options()).encryption
            let installed = try? InstalledNode.options(in: self.cluster.dataDir)
            if let file = installed?.userEncryptionPath {
                throw BootstrapError(.badOption, "the keys of this cluster are in \(file): add the new one there")
            }
            // Where there may be other control planes, all must know the key before any uses it.
            let rotation = try installed.flatMap { $0.isMultiNode ? try KeyRotation($0) : nil }
            for name in try await rotation?.rotateEncryptionKey() ?? EncryptionKeys.rotate(path) {
                Console().line("\(path) has a new primary key \(name); older keys remain for decryption")
            }
        }
    }
}
