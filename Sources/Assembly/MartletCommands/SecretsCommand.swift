internal import ArgumentParser
internal import ClusterPKI
internal import NodeConfiguration
internal import NodeState
internal import Reporting

/// `martlet secrets`: manages the keys that encrypt a cluster's Secrets in its store.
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

        @OptionGroup var cluster: ClusterLocation

        func run() async throws {
            let path = ClusterLayout(try self.cluster.options()).encryption
            try EncryptionKeys.make(path)
            Console().line("made \(path) with a new key")
        }
    }

    struct Rotate: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "rotate",
            abstract: "Make a new key: a running server writes all secrets anew under it within seconds.",
            discussion: "This also ends the history of all objects, which mctl history and undo show."
        )

        @OptionGroup var cluster: ClusterLocation

        func run() async throws {
            let path = ClusterLayout(try self.cluster.options()).encryption
            for name in try await EncryptionKeys.rotate(path, ofNodeIn: self.cluster.dataDir) {
                Console().line("\(path) has a new primary key \(name); older keys remain for decryption")
            }
        }
    }
}
