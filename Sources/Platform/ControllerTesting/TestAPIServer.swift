internal import Linux

/// A real API server for one test: a child process with its own store, on a loopback port. It needs no root.
///
/// It validates, defaults and authorizes as a cluster does. It is the server of `martlet envtest serve`. Unless you ask
/// for them, it has no nodes and none of Kubernetes' controllers, so that no dependent is garbage collected.
///
/// ```swift
/// try await TestAPIServer.run { server in
///     let created = try await server.client.create(CoreV1.Secret(metadata: .init(name: "token")))
///     print(created.type)
/// }
/// ```
public struct TestAPIServer: Sendable {
    /// A client with all permissions.
    public let client: KubernetesClient
    /// The path of a kubeconfig with all permissions, for kubectl and other programs.
    public let kubeconfigPath: String

    /// Starts a server, runs `body`, and then removes the server and its files.
    ///
    /// It needs the program `setpriv` (util-linux) in the `PATH`.
    ///
    /// - Parameters:
    ///   - program: The path of `martlet`. The default is the environment variable `MARTLET_PROGRAM`, or else the
    ///     program in the `PATH`.
    ///   - arguments: Further flags of `martlet apiserver`, such as `--feature-gates`. `--controllers` adds Kubernetes'
    ///     controllers, and `--simulated-nodes=3` also the scheduler and nodes on which pods become Ready.
    ///   - body: The test.
    /// - Throws: The error of `body`, or ``TestClusterError`` with the end of the server's log if the server exits.
    public static func run(
        program: String? = nil,
        arguments: [String] = [],
        _ body: @escaping @Sendable (TestAPIServer) async throws -> Void
    ) async throws {
        // The server is killed at the end, and so cannot remove its own directory.
        let directory = "\(CurrentProcess.temporaryDirectory)/martlet-test-\(UInt64.random(in: 0...UInt64.max))"
        try Files.makeRestricted(directory)
        defer { try? Files.removeTree(directory) }
        let program = program ?? CurrentProcess.environment("MARTLET_PROGRAM") ?? "martlet"
        // With setpriv the server ends even if the test process crashes.
        let command =
            ["setpriv", "--pdeathsig=KILL", program, "envtest", "serve", "--dir", directory, "--"] + arguments
        try await Core.race {
            try await Self.execute(command)
        } against: {
            let path = try await Self.poll(for: "the API server") { try Self.kubeconfig(in: directory) }
            let client = try KubernetesClient(ClientConfiguration(kubeconfig: path))
            try await Self.closing(client) { try await body(TestAPIServer(client: client, kubeconfigPath: path)) }
        }
    }

    /// Creates the definition of a custom resource, and waits until its objects are served.
    /// - Throws: `SchemaError` if no definition can be derived from the type, `StatusError` if the server rejects it,
    ///   `ClientError` if the server does not respond, and ``TestClusterError`` if the objects are not served within a
    ///   minute.
    public func install<T: CustomResource>(_ type: T.Type) async throws {
        _ = try await self.client.apply(T.definition(), fieldManager: "test", force: true)
        try await Self.poll(for: "\(T.resource.groupResource)") {
            try await self.client.list(T.resource, namespace: nil)
        }
    }

    /// Installs an operator in the namespace `default`, and runs it in this process while `body` runs.
    ///
    /// The operator acts as its own ServiceAccount, so a test also shows whether its permissions suffice. It serves no
    /// health checks or metrics.
    ///
    /// - Parameters:
    ///   - tested: The operator.
    ///   - body: The test.
    /// - Throws: The error of `body`, of the operator's `run()` or of ``install(_:)``, or `StatusError` if the server
    ///   rejects one of the operator's manifests.
    public func run(_ tested: Operator, _ body: @escaping @Sendable () async throws -> Void) async throws {
        for type in tested.customResources { try await self.install(type) }
        for object in try tested.manifests(image: "none", namespace: "default") where !(object is AppsV1.Deployment) {
            _ = try await self.client.apply(object, fieldManager: "test", force: true)
        }
        var configuration = try ClientConfiguration(kubeconfig: self.kubeconfigPath)
        configuration.headers.append(("impersonate-user", "system:serviceaccount:default:\(tested.name)"))
        let client = try KubernetesClient(configuration, logger: tested.logger)
        var tested = tested
        tested.client = client
        tested.monitoringPort = nil
        try await Self.closing(client) { [tested] in try await Core.race({ try await tested.run() }, against: body) }
    }

    /// Waits until an object exists and meets a condition, and returns it.
    ///
    /// - Parameters:
    ///   - type: The object's kind.
    ///   - key: The object's namespace and name.
    ///   - timeout: The longest wait.
    ///   - condition: Returns true for an object that is as expected.
    /// - Throws: ``TestClusterError`` with the object's last state, after the timeout.
    @discardableResult
    public func wait<T: KubernetesObject>(
        for type: T.Type,
        _ key: ObjectKey,
        timeout: Duration = .seconds(60),
        until condition: (T) -> Bool = { _ in true }
    ) async throws -> T {
        try await Self.poll(for: "\(T.groupVersionKind.kind) \(key)", timeout: timeout) {
            let object = try await self.client.get(type, namespace: key.namespace.nonEmpty, name: key.name)
            guard condition(object) else { throw try Self.conditionError(about: object) }
            return object
        }
    }

    /// Waits until an object does not exist.
    ///
    /// - Parameters:
    ///   - type: The object's kind.
    ///   - key: The object's namespace and name.
    ///   - timeout: The longest wait.
    /// - Throws: ``TestClusterError`` with the object's last state, after the timeout.
    public func waitForDeletion<T: KubernetesObject>(
        of type: T.Type,
        _ key: ObjectKey,
        timeout: Duration = .seconds(60)
    ) async throws {
        try await Self.poll(for: "the deletion of \(T.groupVersionKind.kind) \(key)", timeout: timeout) {
            do {
                let object = try await self.client.get(type, namespace: key.namespace.nonEmpty, name: key.name)
                throw try Self.conditionError(about: object)
            } catch let error as StatusError where error.isNotFound {
                return
            }
        }
    }

    private static func conditionError(about object: some KubernetesObject) throws -> TestClusterError {
        var object = object
        object.metadata.managedFields = []
        return TestClusterError("its last state was\n\(try object.yaml())")
    }

    /// Returns the path of the server's kubeconfig, which it writes when it is ready.
    private static func kubeconfig(in directory: String) throws -> String {
        let paths = try Files.names(in: directory).map { "\(directory)/\($0)/kubeconfig" }
        guard let path = paths.first(where: Files.exists) else { throw TestClusterError("it is not ready") }
        return path
    }

    /// Runs the server, whose end is an error.
    private static func execute(_ command: [String]) async throws {
        let outcome = try await Program(path: "/usr/bin/env").outcome(command, outputBytesMax: 64 << 20)
        let log = String(decoding: outcome.errors.suffix(2000), as: UTF8.self)
        let name = "the API server (set MARTLET_PROGRAM to choose its program)"
        throw TestClusterError("\(name) exited with status \(outcome.status): \(log)")
    }

    /// Runs `body`, and then closes a client.
    private static func closing(_ client: KubernetesClient, after body: () async throws -> Void) async throws {
        try await withCleanup({ await client.shutdown() }, after: body)
    }

    /// Repeats `attempt` until it does not throw.
    @discardableResult
    private static func poll<Result>(
        for subject: String,
        timeout: Duration = .seconds(60),
        _ attempt: () async throws -> Result
    ) async throws -> Result {
        let clock = SystemWallClock()
        let start = clock.steady()
        while true {
            do {
                return try await attempt()
            } catch {
                let waited = clock.steady() - start
                guard waited < timeout else { throw TestClusterError("timed out waiting for \(subject): \(error)") }
                try await clock.sleep(for: min(.milliseconds(5) + waited / 10, .milliseconds(250)))
            }
        }
    }
}
