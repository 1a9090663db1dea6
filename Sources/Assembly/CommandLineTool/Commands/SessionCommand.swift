internal import ArgumentParser
internal import ClientSession

/// A command that may talk to a server.
protocol SessionCommand: AsyncParsableCommand {
    var global: GlobalOptions { get }
    /// The flags that describe the connection; by default all global ones.
    var connection: GlobalOptions { get }
    func run(_ session: Session) async throws
}

extension SessionCommand {
    var connection: GlobalOptions { self.global }

    func run() async throws { try await Session.with(self.connection) { try await self.run($0) } }
}
