import Foundation
import TestSupport

/// The Python client `etcd3`.
enum PythonClient {
    private static var environment: [String: String] {
        var environment = ProcessInfo.processInfo.environment
        environment["PROTOCOL_BUFFERS_PYTHON_IMPLEMENTATION"] = "python"
        return environment
    }

    /// What the program says of a server.
    static func run(_ program: String, against endpoint: String) async throws -> String {
        try await blocking {
            let output = Pipe()
            let process = Process()
            process.executableURL = URL(fileURLWithPath: TestTools.python)
            process.arguments = ["-c", program, endpoint]
            process.environment = Self.environment
            process.standardOutput = output
            process.standardError = output
            try process.run()
            let text = String(decoding: output.fileHandleForReading.readDataToEndOfFile(), as: UTF8.self)
            process.waitUntilExit()
            return text
        }
    }
}
