import Foundation
import TestSupport

/// Runs Debian 12's `etcdctl` against a server.
struct Etcdctl: Sendable {
    private static let environment = ProcessInfo.processInfo.environment.filter { $0.key.hasPrefix("GO") }
        .merging(["ETCDCTL_API": "3", "PATH": "/usr/bin:/bin"]) { $1 }

    var endpoint: String
    var options: [String] = []

    /// A running `etcdctl`, such as a watch.
    final class Running: Sendable {
        fileprivate let process: Process
        private let output: FileHandle

        fileprivate init(_ process: Process, _ output: FileHandle) {
            self.process = process
            self.output = output
        }

        deinit {
            // One that was told to stop may wait for a server that is gone, and hold the output of the tests open.
            if self.process.isRunning { kill(self.process.processIdentifier, SIGKILL) }
        }

        /// Reads lines until there are `count`, or the output ends.
        func lines(_ count: Int) async throws -> [String] {
            try await blocking {
                var text = ""
                while text.split(separator: "\n").count < count || !text.hasSuffix("\n") {
                    let data = self.output.availableData
                    if data.isEmpty { break }
                    text += String(decoding: data, as: UTF8.self)
                }
                return text.split(separator: "\n").map(String.init)
            }
        }

        func stop() {
            self.process.terminate()
        }
    }

    func start(_ arguments: [String]) throws -> Running {
        let output = Pipe()
        let process = Process()
        process.executableURL = URL(fileURLWithPath: TestTools.etcdctl)
        process.arguments = self.flags + arguments
        process.environment = Self.environment
        process.standardInput = FileHandle.nullDevice
        process.standardOutput = output
        try process.run()
        return Running(process, output.fileHandleForReading)
    }

    func run(_ arguments: String..., input: String? = nil) async throws -> TestProgram.Output {
        try await self.run(arguments: arguments, input: input)
    }

    func run(arguments: [String], input: String? = nil) async throws -> TestProgram.Output {
        let words = self.flags + arguments
        let etcdctl = TestProgram(TestTools.etcdctl, words, environment: Self.environment, errors: .captured)
        return try await etcdctl.run(input: input ?? "")
    }

    // The default of two seconds includes the login. Of two flags the later counts.
    private var flags: [String] { ["--endpoints", self.endpoint, "--dial-timeout", "30s"] + self.options }

}
