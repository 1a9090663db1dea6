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
        let arguments = ["-c", program, endpoint]
        let python = TestProgram(TestTools.python, arguments, environment: Self.environment, errors: .merged)
        return try await python.run().text
    }
}
