internal import Core
internal import Logging
internal import Store

extension Cluster {
    /// Opens the store, and makes the keys of its secrets if there are none yet.
    func openStore() async throws -> StoreMember {
        var configuration = StoreMemberConfiguration(dataDirectory: self.layout.store)
        configuration.forcesNewCluster = self.options.forcesNewCluster
        // What a process in the background is told comes last.
        let typed = CommandLine.arguments.prefix { $0 != "--ready-descriptor" }
        configuration.startCommand = typed.joined(separator: " ")
        let member = try await StoreMember.open(configuration, logger: self.logger.of("store"))
        do {
            try await EncryptionKeys.prepare(self.layout.encryption, for: member)
        } catch {
            await member.shutdown()
            throw error
        }
        return member
    }
}
