/// The result of a streamed command, as reported to its client.
enum CommandOutcome: Hashable, Sendable {
    case exited(Int32, command: [String])
    /// An attach has ended, whether the container still runs or has exited.
    case detached
    case failed(String)

    private struct Status: Encodable {
        struct Cause: Encodable {
            var reason: String?
            var message: String
        }
        struct Details: Encodable { var causes: [Cause] }
        var metadata: [String: String] = [:]
        var status: String
        var message: String?
        var reason: String?
        var details: Details?
        var code: Int?
    }

    /// A `Status` in JSON, as the fourth version of the remote command protocol sends it.
    func status() throws -> [UInt8] {
        try JSONFile.encode(self.document)
    }

    /// The plain text outcome for earlier protocol versions; nil for success, which they do not report.
    var plainText: String? { self.document.message }

    private var document: Status {
        switch self {
        case .exited(0, _), .detached:
            return Status(status: "Success")
        case .exited(let code, let command):
            let text = "error executing command [\(command.joined(separator: " "))], exit code \(code)"
            return Status(
                status: "Failure",
                message: "command terminated with non-zero exit code: \(text)",
                reason: "NonZeroExitCode",
                details: Status.Details(causes: [Status.Cause(reason: "ExitCode", message: "\(code)")])
            )
        case .failed(let text):
            return Status(
                status: "Failure",
                message: "Internal error occurred: \(text)",
                reason: "InternalError",
                details: Status.Details(causes: [Status.Cause(message: text)]),
                code: 500
            )
        }
    }
}
