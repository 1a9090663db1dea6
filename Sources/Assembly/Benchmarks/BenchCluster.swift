internal import ArgumentParser
internal import Identity
internal import KubernetesAPI
internal import KubernetesClient
internal import Lifecycle
internal import Linux
internal import Logging
internal import NodeConfiguration
internal import Supervision
internal import Synchronization
internal import Transport

/// A cluster for a benchmark: a `martlet up` of the measured program, or of another build, as a child process in
/// directories of its own.
final class BenchCluster {
    let directory: String
    private let stateDirectory: String
    private let program: String
    private var process: ServerProcess?
    let kubeconfig: String

    /// The name of the image that `addSampleImage` adds.
    let sampleImage = SampleImage.name

    /// - Parameter program: another build of martlet; nil for the measured one.
    init(program: String? = nil, stateDirectory: String? = nil) throws {
        self.program = program ?? MeasuredProgram.path
        self.directory = try ServerProcess.makeDirectory(for: "bench")
        self.stateDirectory = stateDirectory ?? self.directory + "/state"
        self.kubeconfig = self.directory + "/kubeconfig"
    }

    var pid: Int32 { self.process?.pid ?? 0 }

    private var flags: [String] {
        [
            "--data-dir", self.directory + "/data", "--state-dir", self.stateDirectory,
            "--kubeconfig", self.kubeconfig,
        ]
    }

    /// Starts a subcommand for this cluster. Its errors are shown; it has no terminal to ask at.
    private func launch(_ command: String, _ more: [String] = []) throws -> ServerProcess {
        let errors = try Descriptor(duplicating: 2)
        let process = ServerProcess("the cluster", program: self.program, [command] + self.flags + more, errors: errors)
        try process.start()
        return process
    }

    /// Runs `body` with a cluster that is not started yet, and removes the cluster afterwards. If this process is told
    /// to end, it also removes the cluster, and throws `ExitCode`.
    static func run<Result: Sendable>(
        program: String? = nil,
        _ body: @escaping @Sendable (BenchCluster) async throws -> Result
    ) async throws -> Result {
        let result = Mutex<Result?>(nil)
        try await ComponentRun.untilDone {
            let cluster = try BenchCluster(program: program)
            let value = try await withCleanup(cluster.remove) { try await body(cluster) }
            result.withLock { $0 = value }
        }
        // Shells use this status for a program that was interrupted.
        guard let value = result.withLock({ $0 }) else { throw ExitCode(130) }
        return value
    }

    /// The cluster's startup options.
    func options() throws -> ClusterOptions {
        try ClusterOptions(
            dataDirectory: self.directory + "/data",
            stateDirectory: self.stateDirectory,
            kubeconfig: self.kubeconfig
        )
    }

    /// Starts the cluster and returns the time until its API server and node were ready.
    /// - Parameter flags: further flags of `martlet up`.
    func start(_ flags: [String] = []) async throws -> Duration {
        let clock = ContinuousClock()
        let start = clock.now
        self.process = try self.launch("up", flags)
        let late = BenchError(message: "the cluster was not ready within a minute")
        try await SystemWallClock().wait(every: .milliseconds(5), timeout: .seconds(60), throwing: late) {
            try self.process?.check()
            return try await self.isReady()
        }
        return clock.now - start
    }

    private func isReady() async throws -> Bool {
        guard Files.exists(self.kubeconfig), let client = try? self.makeClient() else {
            return false
        }
        // Requests fail until the server is up.
        let nodes: ObjectList<CoreV1.Node>? = try? await client.list()
        await client.shutdown()
        return nodes?.items.contains { node in
            node.status.conditions.contains { $0.type == .ready && $0.status == .true }
        } ?? false
    }

    /// Imports an OCI layout with the cluster's own program, since another build may keep its images differently.
    func importImage(_ layout: String) async throws {
        try await Program(path: self.program).run(["image", "import", layout, "--data-dir", self.directory + "/data"])
    }

    /// Puts the sample's image into the cluster's store.
    func addSampleImage() async throws {
        try await SampleImage.withLayout(scratch: self.stateDirectory) { try await self.importImage($0) }
    }

    func makeClient() throws -> KubernetesClient {
        try KubernetesClient(self.configuration(), logger: Self.logger)
    }

    /// A client of the API server; by default at the address that the kubeconfig names.
    func makeHTTPClient(at endpoint: HTTPEndpoint? = nil) throws -> HTTPClient {
        let configuration = try self.configuration()
        return try HTTPClient(endpoint: endpoint ?? configuration.endpoint, tls: configuration.tls, logger: Self.logger)
    }

    private func configuration() throws -> ClientConfiguration {
        let connection = try Kubeconfig(path: self.kubeconfig).connection()
        return try ClientConfiguration(connection, userAgent: "martlet-bench")
    }

    static let logger: Logger = {
        var logger = Logger(label: "bench")
        logger.logLevel = .error
        return logger
    }()

    /// The shims of the cluster's pods.
    func shims() -> [Int32] {
        ProcessMeter.find(["containerd-shim-martlet-v1", self.directory])
    }

    /// Ends the cluster and removes all that it made.
    func remove() async throws {
        self.process?.stop()
        try self.launch("reset").waitForEnd()
        try Files.removeTree(self.directory)
    }
}
