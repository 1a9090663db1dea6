import Linux
import Logging
import RPC
import Runtime
import TestPaths
import TestSupport
import Transport
import Wire

/// A whole runtime in a scratch directory, with its own bridge, and a CRI client for it.
struct RuntimeFixture: CRIFixture {
    private(set) var configuration: RuntimeConfiguration
    let client: GRPCClient
    /// Links of pods that were there before: a cluster may run on the machine.
    let foreignLinks: Set<String>
    private let directory: NodeScratch
    private let http: HTTPClient

    var scratch: String { self.directory.path }
    var address: String { self.configuration.address }
    var cgroupParent: String { self.configuration.cgroupParent }

    /// Makes the directories, serves while the body runs, then removes every trace.
    ///
    /// - Parameters:
    ///   - foreignShimPath: another shim than Martlet's.
    ///   - handlers: further OCI runtimes by handler, as names of files in the scratch directory.
    static func run(
        foreignShimPath: String? = nil,
        handlers: [String: String] = [:],
        _ body: (RuntimeFixture) async throws -> Void
    ) async throws {
        let fixture = try RuntimeFixture(foreignShimPath: foreignShimPath, handlers: handlers)
        do {
            try await fixture.serving { try await body(fixture) }
        } catch {
            try? await fixture.cleanUp()
            throw error
        }
        try await fixture.cleanUp()
    }

    /// Runs `body` with a runtime that has the BusyBox image.
    static func withBusybox(_ body: (RuntimeFixture) async throws -> Void) async throws {
        try await Self.run { runtime in
            try await runtime.importBusybox()
            try await body(runtime)
        }
    }

    /// Removes every trace; the service must not run.
    func cleanUp() async throws {
        await self.http.shutdown()
        try await RuntimeReset.run(self.configuration, logger: Self.logger)
        self.directory.remove()
    }

    static var logger: Logger {
        var logger = Logger(label: "node-tests")
        logger.logLevel = .warning
        return logger
    }

    init(foreignShimPath: String? = nil, handlers: [String: String] = [:]) throws {
        self.foreignLinks = HostTraces.podLinks()
        let directory = try NodeScratch()
        self.directory = directory
        for name in ["root", "state"] { try Files.makeDirectories("\(directory.path)/\(name)") }
        self.configuration = RuntimeConfiguration(
            address: directory.path + "/cri.sock",
            root: directory.path + "/root",
            state: directory.path + "/state",
            shimPath: Self.shimPath,
            foreignShimPath: foreignShimPath,
            handlers: handlers.mapValues { "\(directory.path)/\($0)" },
            cniConfDir: directory.networks,
            cgroupParent: directory.cgroupParent,
            registryConfigPath: directory.path + "/certs.d"
        )
        // A test may put plugins of its own there.
        self.configuration.cniBinDirs.insert(directory.path, at: 0)
        self.http = try HTTPClient(endpoint: .unix(path: self.configuration.address), logger: Self.logger)
        self.client = GRPCClient(http: self.http)
    }

    /// Imports the busybox image and answers it.
    @discardableResult
    func importBusybox(volumes: [String] = []) async throws -> ImageRecord {
        let image = try BusyboxImage(in: self.scratch, volumes: volumes)
        let store = try ImageStore(directory: self.configuration.root + "/images")
        return try await store.importImages(from: image.layout)[0]
    }

    /// Runs the service for as long as the body does; what the service leaves, stays.
    func serving(_ body: () async throws -> Void) async throws {
        let service = try RuntimeService(self.configuration, logger: Self.logger)
        let running = Task { try await service.run() }
        defer { running.cancel() }
        try await self.waitUntilServed()
        try await body()
        running.cancel()
        _ = await running.result
    }

    /// The shim that was built with the tests.
    static let shimPath = Repository.program("containerd-shim-martlet-v1")
}
