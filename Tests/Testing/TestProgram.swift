import Foundation

/// A program that a test runs to its end.
package struct TestProgram: Sendable {
    /// The destination of the program's standard error.
    package enum Errors: Sendable {
        case inherited
        /// `Output.errors`, which suits a few kilobytes: it is read after the standard output has ended.
        case captured
        /// The standard output.
        case merged
    }

    /// The exit status and the output of a program.
    package struct Output: Sendable {
        package var status: Int32
        package var bytes: [UInt8]
        package var errors: String

        package var text: String { String(decoding: self.bytes, as: UTF8.self) }
    }

    private let path: String
    private let arguments: [String]
    private let environment: [String: String]?
    private let errors: Errors

    /// A program, which has the test's environment unless it is given another.
    package init(_ path: String, _ arguments: [String], environment: [String: String]? = nil, errors: Errors) {
        self.path = path
        self.arguments = arguments
        self.environment = environment
        self.errors = errors
    }

    /// Runs it on a thread of its own, and throws if it cannot be started.
    package func run(input: String = "") async throws -> Output {
        try await blocking { try self.runBlocking(input: Array(input.utf8)) }
    }

    /// Runs it on the caller's thread, and throws if it cannot be started.
    package func runBlocking(input: [UInt8] = []) throws -> Output {
        // Unlike a pipe, a file takes input of any size, whether or not the program reads it.
        let file = FileManager.default.temporaryDirectory.appending(path: "martlet-input-\(UUID().uuidString)")
        try Data(input).write(to: file)
        defer { try? FileManager.default.removeItem(at: file) }
        let output = Pipe()
        let errors = self.errors == .captured ? Pipe() : nil
        let process = Process()
        process.executableURL = URL(filePath: self.path)
        process.arguments = self.arguments
        if let environment { process.environment = environment }
        process.standardInput = try FileHandle(forReadingFrom: file)
        process.standardOutput = output
        if self.errors != .inherited { process.standardError = errors ?? output }
        try process.run()
        let bytes = Array(output.fileHandleForReading.readDataToEndOfFile())
        let errorText = String(decoding: errors?.fileHandleForReading.readDataToEndOfFile() ?? Data(), as: UTF8.self)
        process.waitUntilExit()
        return Output(status: process.terminationStatus, bytes: bytes, errors: errorText)
    }
}

/// Runs what blocks on a thread that is not one of the few on which tasks run, a server's among them.
package func blocking<Value: Sendable>(_ body: @escaping @Sendable () throws -> Value) async throws -> Value {
    try await withCheckedThrowingContinuation { continuation in
        Thread.detachNewThread { continuation.resume(with: Result { try body() }) }
    }
}
