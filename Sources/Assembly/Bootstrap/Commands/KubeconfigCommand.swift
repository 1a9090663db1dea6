internal import ArgumentParser
internal import Core
internal import Identity
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// `martlet kubeconfig`: access to the cluster for another machine, another person, or the invoking user.
struct KubeconfigCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "kubeconfig",
        abstract: "Print a kubeconfig for another machine or for a colleague, or add the cluster to your own.",
        discussion: """
            Without --user it has the administrator's credentials, which cannot be revoked. A colleague's rights come \
            from a role binding, and end when you delete it. Examples:

              martlet kubeconfig --merge
              martlet kubeconfig > laptop.kubeconfig
              martlet kubeconfig --user ada --role edit --namespace shop > ada.kubeconfig
            """
    )

    @Flag(help: "Add the cluster to your own kubeconfig (also through sudo), or renew its credentials there.")
    var merge = false
    @Option(help: "HOST[:PORT] at which the client reaches the API server; by default the cluster's own address.")
    var server: ControlPlaneEndpoint?
    @Option(help: "The name of the user to issue a client certificate for.") var user: String?
    @Option(help: "The ClusterRole to bind that user to, such as view, edit or admin.") var role: String?
    @Option(help: "The namespace in which the role applies; by default it applies to the whole cluster.")
    var namespace: String?
    @Option(help: "The time for which that user's certificate is valid, from 10m to 8760h, which is the default.")
    var validity: String?
    @OptionGroup var node: InstalledNode
    @OptionGroup var logging: LoggingFlags

    func validate() throws {
        if self.merge, self.server != nil || self.user != nil {
            throw ValidationError("--merge adds your own access from this machine: leave out --server and --user")
        }
        if self.user == nil, self.role != nil || self.namespace != nil || self.validity != nil {
            throw ValidationError("--role, --namespace and --validity need --user")
        }
    }

    func run() async throws {
        let options = try self.node.options()
        guard !options.isWorker else {
            throw BootstrapError(.badOption, "this machine is a worker: run the command on a control plane")
        }
        if self.merge { return Console().line(try Self.merge(options)) }
        let admin = try Kubeconfig(path: options.kubeconfigPath)
        guard var cluster = admin.clusters[AdministratorFile.clusterName],
            var credentials = admin.users[AdministratorFile.userName]
        else { throw BootstrapError(.file, "\(options.kubeconfigPath) lacks this cluster: `martlet up` restores it") }
        // The address in the file of a cluster of local nodes is the one that others reach, too.
        let endpoint = self.server ?? (options.localNodes == nil ? options.endpoint ?? options.ownEndpoint : nil)
        cluster.server = endpoint?.url ?? cluster.server
        // The server's certificate has this name, whatever address or tunnel leads to it.
        if self.server != nil { cluster.tlsServerName = "kubernetes" }
        if let name = self.user {
            let access = try UserAccess(name: name, role: self.role, namespace: self.namespace, validity: self.validity)
            let logger = self.logging.logger()
            credentials = try await KubernetesClient.with(
                kubeconfig: options.kubeconfigPath,
                logger: logger,
                access.grant
            )
            Console(standardError: true).line(access.summary)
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
