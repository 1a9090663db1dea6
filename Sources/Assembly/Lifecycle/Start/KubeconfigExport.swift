internal import ClusterPKI
internal import Core
internal import Identity
internal import KubernetesClient
package import Logging
package import NodeConfiguration
internal import Reporting

/// Access to the cluster for another machine, another person, or the invoking user (`martlet kubeconfig`).
package struct KubeconfigExport {
    private let merge: Bool
    private let server: ControlPlaneEndpoint?
    private let user: String?
    private let role: String?
    private let namespace: String?
    private let validity: String?
    private let logger: Logger

    /// Takes the flags of `martlet kubeconfig` that have these names.
    package init(
        merge: Bool,
        server: ControlPlaneEndpoint?,
        user: String?,
        role: String?,
        namespace: String?,
        validity: String?,
        logger: Logger
    ) {
        self.merge = merge
        self.server = server
        self.user = user
        self.role = role
        self.namespace = namespace
        self.validity = validity
        self.logger = logger
    }

    /// Prints the kubeconfig, or adds the cluster to that of the invoking user.
    /// - Parameter own: the address at which other machines reach the API; nil to keep the administrator's.
    /// - Throws: `BootstrapError` on a worker, or if the administrator's kubeconfig lacks the cluster.
    package func run(_ options: ClusterOptions, at own: ControlPlaneEndpoint?) async throws {
        try options.role.checkIsControlPlane()
        if self.merge { return Console().line(try Self.merge(options)) }
        let admin = try Kubeconfig(path: options.kubeconfig)
        guard var cluster = admin.clusters[AdministratorFile.clusterName],
            var credentials = admin.users[AdministratorFile.userName]
        else { throw BootstrapError(.file, "\(options.kubeconfig) lacks this cluster: \(command: .up()) restores it") }
        let endpoint = self.server ?? PrivateNetwork(options)?.ports.apiEndpoint ?? own
        cluster.server = endpoint?.url ?? cluster.server
        // The server's certificate has this name, whatever address or tunnel leads to it.
        if self.server != nil { cluster.tlsServerName = "kubernetes" }
        if let name = self.user {
            let access = try UserAccess(name: name, role: self.role, namespace: self.namespace, validity: self.validity)
            let (granted, summary) = try await KubernetesClient.with(
                kubeconfig: options.kubeconfig,
                logger: self.logger
            ) {
                try await (access.grant($0), access.summary($0))
            }
            credentials = granted
            Console(standardError: true).line(summary)
        }
        var file = Kubeconfig(
            clusterName: "martlet-\(options.nodeName)",
            cluster: cluster,
            userName: "\(self.user ?? "admin")-\(options.nodeName)",
            user: credentials
        )
        file.contexts[file.currentContext]?.namespace = self.namespace
        Console().line(String(try file.yaml().dropLast()))
    }

    private static func merge(_ options: ClusterOptions) throws -> String {
        guard let file = UserKubeconfig.invoking else {
            throw BootstrapError(.badOption, "neither HOME nor KUBECONFIG is set: set one to say which file is yours")
        }
        guard !file.isAdministratorFile(of: options) else { return "\(file.path) is the cluster's own; nothing to do." }
        do {
            return try file.add(options)
        } catch {
            throw BootstrapError(.file, "the cluster could not be added to \(file.path): \(error)")
        }
    }
}
