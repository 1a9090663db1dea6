internal import KubernetesAPI
internal import NIOCore

/// The exit status of a remote command, as sent by the server: a `Status` in JSON.
enum RemoteStatus {
    private static let nonZeroExitCode = "NonZeroExitCode"
    private static let exitCodeCause = "ExitCode"

    /// - Throws: `CommandError` in kubectl's words, for all ends but the good one. Nothing said is a good one.
    static func check(_ text: ByteBuffer) throws {
        guard text.readableBytes > 0 else { return }
        let status: MetaV1.Status
        do {
            status = try MetaV1.Status(json: Array(text.readableBytesView))
        } catch {
            throw CommandError("error stream protocol error: \(error) in \"\(String(buffer: text))\"")
        }
        switch status.status {
        case "Success": return
        case "Failure": throw self.failure(status)
        default: throw CommandError("error stream protocol error: unknown error")
        }
    }

    private static func failure(_ status: MetaV1.Status) -> CommandError {
        guard status.reason == self.nonZeroExitCode else { return CommandError(status.message) }
        guard let details = status.details else {
            return CommandError("error stream protocol error: details must be set")
        }
        guard let cause = details.causes.first(where: { $0.reason == self.exitCodeCause }) else {
            return CommandError("error stream protocol error: no \(self.exitCodeCause) cause given")
        }
        guard let code = UInt8(cause.message) else {
            return CommandError("error stream protocol error: invalid exit code value \"\(cause.message)\"")
        }
        return CommandError("command terminated with exit code \(code)", exitCode: Int32(code), prefix: "")
    }
}
