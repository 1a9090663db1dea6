internal import Credentials
internal import Linux
internal import Synchronization

/// A real API server for one test: a child process with its own store, on a loopback port. It needs no root.
///
/// It validates, defaults and authorizes as a cluster does. There are no nodes and none of Kubernetes' controllers, so
/// no pod runs, and no dependent is garbage collected.
///
/// ```swift
/// try await TestAPIServer.run { server in
///     let created = try await server.client.create(CoreV1.Secret(metadata: .init(name: "token")))
///     print(created.type)
/// }
/// ```
public struct TestAPIServer: Sendable {
    /// Counts the ports that were tried, so that tests which run side by side never choose the same one.
    private static let portsTried = Atomic(Int.random(in: 0..<20_000))

    /// A client with all permissions.
    public let client: KubernetesClient
    /// The path of a kubeconfig with all permissions, for kubectl and other programs.
    public let kubeconfigPath: String

    /// Starts a server, runs `body`, and then removes the server and its files.
    ///
    /// It needs the programs `openssl` and `setpriv` (util-linux) in the `PATH`.
    ///
    /// - Parameters:
    ///   - program: The path of `martlet`. The default is the environment variable `MARTLET_PROGRAM`, or else the
    ///     program in the `PATH`.
    ///   - arguments: Further flags of `martlet apiserver`, such as `--feature-gates`.
    ///   - body: The test.
    /// - Throws: The error of `body`, or ``TestClusterError`` with the end of the server's log if the server exits.
    public static func run(
        program: String? = nil,
        arguments: [String] = [],
        _ body: @escaping @Sendable (TestAPIServer) async throws -> Void
    ) async throws {
        let directory = "\(CurrentProcess.temporaryDirectory)/martlet-api-\(Self.makeSecret())"
        try Files.makeRestricted(directory)
        defer { try? Files.removeTree(directory) }
        let program = program ?? CurrentProcess.environment("MARTLET_PROGRAM") ?? "martlet"
        // With setpriv the server ends even if the test process crashes.
        let command =
            try await ["setpriv", "--pdeathsig=KILL", program, "apiserver"] + Self.prepare(directory) + arguments
        let path = "\(directory)/kubeconfig"
        var configuration = try ClientConfiguration(kubeconfig: path)
        // Retries would back off, and log, while the server starts.
        configuration.retriesMax = 0
        let server = TestAPIServer(client: try KubernetesClient(configuration), kubeconfigPath: path)
        try await Self.race(closing: server.client) {
            try await Self.execute(command, as: "the API server (set MARTLET_PROGRAM to choose its program)")
            throw TestClusterError("the API server stopped before the end of the test")
        } against: {
            // The namespaces and the default roles are there once the server is ready.
            try await Self.poll(for: "the API server") { try await server.client.stream(APIRequest(path: "/readyz")) }
            try await body(server)
        }
    }

    /// Creates the definition of a custom resource, and waits until its objects are served.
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
        try await Self.race(closing: client, { [tested] in try await tested.run() }, against: body)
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
            guard condition(object) else { throw try Self.complaint(about: object) }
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
                throw try Self.complaint(about: object)
            } catch let error as StatusError where error.isNotFound {
                return
            }
        }
    }

    private static func complaint(about object: some KubernetesObject) throws -> TestClusterError {
        var object = object
        object.metadata.managedFields = []
        return TestClusterError("its last state was\n\(try object.yaml())")
    }

    /// Writes the server's key and the kubeconfig, and returns the server's flags.
    private static func prepare(_ directory: String) async throws -> [String] {
        let certificate = "\(directory)/tls.crt"
        let key = "\(directory)/tls.key"
        let tokens = "\(directory)/tokens.csv"
        let request = [
            "openssl", "req", "-x509", "-nodes", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-subj",
            "/CN=test", "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", key, "-out", certificate,
        ]
        try await Self.execute(request, as: "openssl")
        let token = Self.makeSecret()
        let port = try Self.freePort()
        try Files.write(Array("\(token),admin,admin,system:masters\n".utf8), to: tokens)
        var cluster = Kubeconfig.Cluster(server: "https://127.0.0.1:\(port)")
        cluster.certificateAuthorityPath = certificate
        try Kubeconfig(clusterName: "test", cluster: cluster, userName: "admin", user: Kubeconfig.User(token: token))
            .write(to: "\(directory)/kubeconfig")
        return [
            "--data-dir=\(directory)/store", "--bind-address=127.0.0.1", "--secure-port=\(port)",
            "--tls-cert-file=\(certificate)", "--tls-private-key-file=\(key)", "--client-ca-file=\(certificate)",
            "--service-account-signing-key-file=\(key)", "--token-auth-file=\(tokens)", "--authorization-mode=RBAC",
            "--disable-admission-plugins=ServiceAccount",
        ]
    }

    private static func makeSecret() -> String { String(UInt128.random(in: 0...UInt128.max), radix: 36) }

    /// Returns a port below those that the kernel gives to outgoing connections.
    private static func freePort() throws -> Int {
        for _ in 0..<100 {
            let port = 12_000 + Self.portsTried.add(1, ordering: .relaxed).newValue % 18_000
            if PortCheck.problem(.tcp, host: "127.0.0.1", port: port) == nil { return port }
        }
        throw TestClusterError("no port is free on 127.0.0.1")
    }

    private static func execute(_ command: [String], as name: String) async throws {
        let outcome = try await Program(path: "/usr/bin/env").outcome(command, outputBytesMax: 64 << 20)
        guard outcome.status != 0 else { return }
        let log = String(decoding: outcome.errors.suffix(2000), as: UTF8.self)
        throw TestClusterError("\(name) exited with status \(outcome.status): \(log)")
    }

    /// Runs two tasks until one of them ends, and then closes their client.
    private static func race(
        closing client: KubernetesClient,
        _ first: @escaping @Sendable () async throws -> Void,
        against second: @escaping @Sendable () async throws -> Void
    ) async throws {
        do {
            try await Core.race(first, against: second)
        } catch {
            await client.shutdown()
            throw error
        }
        await client.shutdown()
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
