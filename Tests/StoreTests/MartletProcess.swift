import Foundation
import Store
import TestPaths
import TestSupport
import Transport

/// `martlet store` as a process of its own, from the same build as the tests.
final class MartletProcess: Sendable {
    struct NotStarted: Error {}

    static let path = Repository.program("martlet")

    static var isBuilt: Bool { FileManager.default.isExecutableFile(atPath: Self.path) }

    let store: EtcdStore
    let port: Int
    private let process: Process

    private init(process: Process, port: Int, store: EtcdStore) {
        self.process = process
        self.port = port
        self.store = store
    }

    var isRunning: Bool { self.process.isRunning }

    /// The memory it has now.
    var residentBytes: Int {
        get throws { try ResidentMemory.bytes(of: self.process.processIdentifier) }
    }

    /// Starts it and returns once it answers.
    static func start(dataDirectory: String) async throws -> MartletProcess {
        for _ in 0..<5 {
            let port = Int.random(in: 30_000..<32_000)
            let process = Process()
            process.executableURL = URL(fileURLWithPath: Self.path)
            process.arguments = [
                "store", "--data-dir", dataDirectory, "--listen-client-urls", "http://127.0.0.1:\(port)",
            ]
            process.standardInput = FileHandle.nullDevice
            try process.run()
            let store = try EtcdStore(
                endpoints: [.tcp(host: "127.0.0.1", port: port)],
                repeatFor: .zero,
                logger: silentLogger
            )
            try await eventually { (try? await store.currentRevision()) != nil || !process.isRunning }
            if process.isRunning { return MartletProcess(process: process, port: port, store: store) }
            await store.shutdown()
        }
        throw NotStarted()
    }

    /// Runs another command of it to its end.
    static func run(_ arguments: [String]) async throws -> TestProgram.Output {
        try await TestProgram(Self.path, arguments, errors: .captured).run()
    }

    /// Kills it as the kernel would, in the middle of whatever it does.
    func kill() async throws {
        Foundation.kill(self.process.processIdentifier, SIGKILL)
        try await blocking { self.process.waitUntilExit() }
    }

    /// Ends it in peace.
    func stop() async throws {
        await self.store.shutdown()
        self.process.terminate()
        try await blocking { self.process.waitUntilExit() }
    }
}
