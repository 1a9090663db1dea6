internal import ArgumentParser
internal import ClientSession
internal import Core
internal import Dashboard
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import Synchronization
internal import Why

/// Lends the user's connection to whoever knows the sign-in code. Other users of the machine reach the port, too.
final class LocalDashboard: DashboardBackend {
    /// Crockford's base 32, which has no letters that look like digits.
    private static let alphabet = Array("0123456789ABCDEFGHJKMNPQRSTVWXYZ".utf8)

    let session: Session
    /// Eighty random bits, as `XXXX-XXXX-XXXX-XXXX`.
    let code: String
    private let program: [String]
    private let boundPort = Atomic(0)

    init(session: Session, global: GlobalOptions) {
        let groups = (0..<4).map { _ in (0..<4).compactMap { _ in Self.alphabet.randomElement() } }
        self.code = groups.map { String(decoding: $0, as: UTF8.self) }.joined(separator: "-")
        self.session = session
        self.program = global.program
    }

    var port: Int {
        get { self.boundPort.load(ordering: .relaxed) }
        set { self.boundPort.store(newValue, ordering: .relaxed) }
    }

    func client(for token: String) throws -> KubernetesClient {
        let given = Array(token.uppercased().utf8)
        let code = Array(self.code.utf8)
        // The time that this takes does not tell how much of a guess was right.
        guard given.count == code.count, zip(given, code).reduce(0, { $0 | ($1.0 ^ $1.1) }) == 0 else {
            throw StatusError.unauthorized("that is not the code which mctl dashboard has printed in your terminal")
        }
        return self.session.client
    }

    func run(_ tool: DashboardTool, _ arguments: [String], token: String) async throws -> [UInt8] {
        do {
            switch tool {
            case .why:
                let command = try Self.parse(WhyCommand.self, arguments)
                return try await command.report(self.session(for: command.global)).json(program: self.program).encoded
            case .undo:
                let command = try Self.parse(UndoCommand.self, arguments)
                return try await command.undoChange(self.session(for: command.global)).encoded
            }
        } catch let failure as CommandFailures {
            throw StatusError.badRequest(failure.description)
        } catch let error as CommandError {
            throw StatusError.badRequest(error.message)
        }
    }

    private static func parse<Command: ParsableArguments>(_ type: Command.Type, _ arguments: [String]) throws -> Command
    {
        do { return try type.parse(arguments) } catch { throw CommandError(type.message(for: error)) }
    }

    private func session(for options: GlobalOptions) -> Session {
        var session = self.session
        // The dashboard runs for long, and custom resources may have been defined since the last question.
        session.forgetResources()
        session.chosenNamespace = options.namespace ?? session.chosenNamespace
        return session
    }
}
