package import KubernetesAPI
package import KubernetesClient
internal import Linux

/// An error that ends a command, in kubectl's wording.
package struct CommandError: Error, Sendable, CustomStringConvertible {
    /// The message, without a trailing newline.
    package var message: String
    package var exitCode: Int32
    /// The prefix printed before the message.
    package var prefix: String

    package init(_ message: String, exitCode: Int32 = 1, prefix: String = "error: ") {
        self.message = message
        self.exitCode = exitCode
        self.prefix = prefix
    }

    /// Returns the error for an invalid command line.
    package static func usage(_ message: String, of command: String) -> CommandError {
        CommandError("\(message)\nSee '\(ClientProgram.name) \(command) -h' for help and examples")
    }

    /// Returns the error for a command line that names no type, after a hint on standard error.
    package static func noResource(for command: String, _ session: Session) -> CommandError {
        let hint = "Use \"\(ClientProgram.name) api-resources\" for a complete list of supported resources."
        session.terminal.writeError("You must specify the type of resource to \(command). \(hint)\n\n")
        let explain = "\(ClientProgram.name) explain"
        let advice = "Use \"\(explain) <resource>\" for a detailed description of that resource (e.g. \(explain) pods)."
        return .usage("Required resource not specified.\n" + advice, of: command)
    }

    /// Returns the error for a wait for an object that has taken too long.
    package static func timedOut(on object: Manifest) -> CommandError {
        CommandError("timed out waiting for the condition on \(object.resource.plural)/\(object.name)")
    }

    package var description: String { self.message }
}

extension CommandError {
    /// Gives an error of the client library kubectl's wording.
    package init(wording error: ClientError) {
        switch error.code {
        case .unknownContext: self.init(error.message, prefix: "Error in configuration: ")
        case .credentialPlugin: self.init(error.message, prefix: "Unable to connect to the server: ")
        case .invalidConfiguration, .commandFailed: self.init(error.message)
        default: self.init(error.description)
        }
    }

    /// Formats the field errors of an Invalid status.
    private static func describe(invalid status: MetaV1.Status) -> String {
        guard let details = status.details else { return "The request is invalid: \(status.message)" }
        var text = "The request is invalid"
        if !details.kind.isEmpty || !details.name.isEmpty {
            text = "The \(details.kind) \"\(details.name)\" is invalid"
        } else if details.causes.isEmpty {
            text += ": \(status.message)"
        }
        var causes: [String] = []
        for cause in details.causes.map({ "\($0.field): \($0.message)" }) where !causes.contains(cause) {
            causes.append(cause)
        }
        if causes.isEmpty { return text }
        return causes.count == 1
            ? "\(text): \(causes[0])" : "\(text): \n" + causes.map { "* \($0)" }.joined(separator: "\n")
    }

    static func describe(fromServer error: StatusError) -> String {
        "Error from server (\(error.status.reason)): \(error.status.message)"
    }

    /// Returns the text to print for any error that ends a command.
    package static func describe(_ error: any Error) -> String {
        switch error {
        case let failures as CommandFailures: failures.description
        case let error as CommandError: error.prefix + error.message
        case let error as StatusError where error.isInvalid: Self.describe(invalid: error.status)
        case let error as StatusError where error.code == 401:
            "error: You must be logged in to the server (\(error.message))"
        case let error as ClientError: Self.describe(CommandError(wording: error))
        case let error as SelectorError: "error: " + error.message
        case let error as StatusError: Self.describe(fromServer: error)
        case let error as SyscallError:
            "error: \(error.call) \(error.object): \(ErrorNumber.text(error.errno).lowercased())"
        case let error as BrokenStream: "error: " + error.message
        default: "error: \(error)"
        }
    }
}

/// The errors collected by a command that continued after failures.
package struct CommandFailures: Error, CustomStringConvertible {
    private let errors: [any Error]

    /// Joins errors in the order in which they occurred.
    package init(_ errors: [any Error]) {
        self.errors = errors
    }

    /// One line for each error; a single error is formatted as if it had been thrown alone.
    package var description: String {
        if self.errors.count == 1, let error = self.errors.first { return CommandError.describe(error) }
        return self.texts.joined(separator: "\n")
    }

    private var texts: [String] {
        self.errors.map { error in
            switch error {
            case let error as CommandError: error.message
            case let error as StatusError: CommandError.describe(fromServer: error)
            // Nested errors are formatted as Go formats an aggregate's members.
            case let inner as CommandFailures:
                inner.errors.count == 1 ? inner.texts.joined() : "[\(inner.texts.joined(separator: ", "))]"
            default: CommandError.describe(error)
            }
        }
    }
}

extension [any Error] {
    /// Runs `body`, and appends its error.
    package mutating func collect(_ body: () async throws -> Void) async {
        do {
            try await body()
        } catch {
            self.append(error)
        }
    }

    /// Throws the errors together, if there are any.
    package func throwAll() throws {
        if !self.isEmpty { throw CommandFailures(self) }
    }
}

extension StatusError {
    /// Runs `body`, and prefixes the action to the message of the server's error.
    package static func when<Result>(_ doing: String, _ body: () async throws -> Result) async throws -> Result {
        do {
            return try await body()
        } catch let error as StatusError {
            throw error.when(doing)
        }
    }

    /// Returns the error with the action that failed prefixed to the server's message.
    package func when(_ doing: String) -> StatusError {
        var error = self
        error.status.message = "\(doing): \(self.status.message)"
        return error
    }
}

/// The error when a remote command's connection ends without an exit status.
package struct BrokenStream: Error {
    /// The text that kubectl prints.
    package let message =
        "error reading from error stream: next reader: websocket: close 1006 (abnormal closure): unexpected EOF"

    package init() {}
}
