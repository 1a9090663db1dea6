internal import ArgumentParser
internal import Lifecycle
internal import LocalClusters
internal import NodeConfiguration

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
    @OptionGroup var node: InstalledNodeFlag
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
        try await KubeconfigExport(
            merge: self.merge,
            server: self.server,
            user: self.user,
            role: self.role,
            namespace: self.namespace,
            validity: self.validity,
            logger: self.logging.logger()
        ).run(options, at: options.target.apiEndpoint)
    }
}
