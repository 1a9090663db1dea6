internal import Subprocess

#if canImport(System)
    internal import System
#else
    internal import SystemPackage
#endif

/// The system's D-Bus, asked through `busctl`.
struct SystemBus: Sendable {
    private static let outputSizeBytesMax = 4096

    var busctlPath = "/usr/bin/busctl"

    /// Runs `busctl` with these arguments and returns its output.
    func output(_ arguments: [String]) async throws -> String {
        let result = try await Subprocess.run(
            .path(FilePath(self.busctlPath)),
            arguments: Arguments(["--system"] + arguments),
            output: .string(limit: Self.outputSizeBytesMax),
            error: .string(limit: Self.outputSizeBytesMax)
        )
        guard result.terminationStatus.isSuccess else {
            throw OperationError("busctl \(arguments[0]): \(result.standardError)")
        }
        return result.standardOutput
    }
}
