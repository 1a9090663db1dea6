internal import Linux

/// The system's D-Bus, asked through `busctl`.
struct SystemBus: Sendable {
    private static let outputSizeBytesMax = 4096

    var busctlPath = "/usr/bin/busctl"

    /// Runs `busctl` with these arguments and returns its output.
    func output(_ arguments: [String]) async throws -> String {
        do {
            return try await Program(path: self.busctlPath)
                .output(["--system"] + arguments, bytesMax: Self.outputSizeBytesMax)
        } catch let error as ProgramError {
            throw OperationError("busctl \(arguments[0]): \(error.complaint)")
        }
    }
}
