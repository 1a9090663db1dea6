internal import ArgumentParser
internal import Core
internal import Documents
internal import FoundationEssentials
internal import Identity
internal import KubernetesAPI
internal import KubernetesClient
internal import Logging
internal import NIOCore
internal import Transport
internal import Wire

/// The flags that every command takes.
struct GlobalOptions: ParsableArguments {
    @Option(name: .long, help: "Path to the kubeconfig file.")
    var kubeconfig: String?

    @Option(name: .long, help: "The kubeconfig context to use.")
    var context: String?

    @Option(name: [.short, .long], help: "The namespace of this request.")
    var namespace: String?
}

/// A command's connection: the server, and the namespace that it works in.
struct Session: Sendable {
    var client: KubernetesClient
    /// The client configuration: the server's address and the user's credentials.
    var configuration: ClientConfiguration
    var namespace: String
    var terminal: any OutputStreams
}

extension Session {
    /// Connects as the kubeconfig says: `--kubeconfig`, then KUBECONFIG, then ~/.kube/config, then Martlet's own.
    init(_ options: GlobalOptions, terminal: any OutputStreams = StandardTerminal()) throws {
        let paths = try Self.kubeconfigPaths(options)
        let absolute = paths.map { URL(filePath: $0).path }
        let kubeconfig = try paths.count == 1 ? Kubeconfig(path: paths[0]) : Kubeconfig(paths: absolute)
        let context = options.context ?? kubeconfig.currentContext
        guard kubeconfig.contexts[context] != nil else {
            throw CommandError(
                "context was not found for specified context: \(context)",
                prefix: "Error in configuration: "
            )
        }
        let directory = URL(filePath: paths[0]).deletingLastPathComponent().path
        let connection = try kubeconfig.connection(context: context, directory: directory)
        var configuration = try ClientConfiguration(connection, userAgent: "mctl")
        if configuration.proxy == nil, let url = HTTPURL(connection.server) {
            configuration.proxy = try ProxySettings.current.proxy(for: url)
        }
        var logger = Logger(label: "mctl")
        logger.logLevel = .error
        self.configuration = configuration
        self.client = KubernetesClient(
            transport: WarningTransport(try HTTPAPITransport(configuration, logger: logger), terminal: terminal)
        )
        self.namespace = options.namespace ?? connection.namespace
        self.terminal = terminal
    }

    static let defaultKubeconfigPath = "/etc/martlet/admin.kubeconfig"

    /// Returns the kubeconfig files to merge.
    private static func kubeconfigPaths(_ options: GlobalOptions) throws -> [String] {
        if let path = options.kubeconfig { return [path] }
        let environment = ProcessInfo.processInfo.environment
        var known: Set<Substring> = []
        let paths = (environment["KUBECONFIG"] ?? "").split(separator: ":").filter { known.insert($0).inserted }
        if !paths.isEmpty { return paths.map(String.init) }
        let home = (environment["HOME"] ?? "") + "/.kube/config"
        for path in [home, Self.defaultKubeconfigPath] where FileManager.default.isReadableFile(atPath: path) {
            return [path]
        }
        throw CommandError("no kubeconfig: give --kubeconfig, or set KUBECONFIG, or write \(home)")
    }
}

extension Session {
    /// Sends an object or a patch as JSON, and returns the server's response.
    func send(_ value: JSONValue, _ request: APIRequest) async throws -> JSONValue {
        var request = request
        request.body = ByteBuffer(bytes: value.encoded)
        return try await self.client.json(request)
    }

    /// The server's response; nil if the object is not found.
    func find(_ request: APIRequest) async throws -> JSONValue? {
        do {
            return try await self.client.json(request)
        } catch let error as StatusError where error.isNotFound {
            return nil
        }
    }

    /// Gets an object in the session's namespace. If the namespace itself does not exist, the error says so.
    func get(_ resource: ServedResource, _ name: String) async throws -> Message {
        let namespace = resource.isNamespaced ? self.namespace : nil
        do {
            return try await self.client.get(resource.groupVersionResource, namespace: namespace, name: name)
        } catch let error as StatusError where error.isNotFound {
            if let namespace, namespace != "default" {
                do {
                    _ = try await self.client.get(CoreV1.Namespace.self, name: namespace)
                } catch let lack as StatusError where lack.isNotFound {
                    throw lack
                } catch {
                    // The namespace could not be checked, so the object's own error is reported.
                }
            }
            throw error
        }
    }
}
