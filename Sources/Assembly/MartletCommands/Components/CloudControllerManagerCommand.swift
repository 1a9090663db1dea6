internal import ArgumentParser
internal import Controllers
internal import Core
internal import KubernetesClient
internal import Reporting
internal import Supervision

/// `martlet cloud-controller-manager`.
struct CloudControllerManagerCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "cloud-controller-manager",
        abstract: "Run the controllers for nodes, routes and load balancers that need a cloud provider.",
        discussion: "The provider is another process, which serves gRPC on a unix socket: see `martlet cloud-provider`."
    )

    /// The controllers' former names, which Kubernetes still accepts.
    private static let aliases = [
        "cloud-node": CloudNodeController.name, "cloud-node-lifecycle": CloudNodeLifecycleController.name,
        "route": NodeRouteController.name, "service": ServiceLoadBalancerController.name,
    ]

    @OptionGroup var clientFlags: ClientFlags
    @Option(help: "Path of the cloud provider's socket.") var cloudProviderEndpoint = CloudProviderCommand.socket
    @Option(help: "Deadline of each call to the cloud provider.") var cloudProviderTimeout = "30s"
    @Option(help: "Cluster name that the provider is told.") var clusterName = "kubernetes"
    @Option(
        parsing: .unconditional,
        help: """
            Controllers to run, separated by commas: * for all, NAME for one, -NAME for all but one. Names: \
            \(CloudControllerManager.controllerNames.joined(separator: ", ")).
            """
    )
    var controllers = "*"
    @Option(help: "Have the provider route the nodes' pod CIDRs, if it can: true or false.")
    var configureCloudRoutes = true
    @Option(help: "CIDR ranges for pod IPs, separated by commas; only routes into them are made and deleted.")
    var clusterCidr = "10.244.0.0/16"
    @Option(help: "Interval at which routes are reconciled.") var routeReconciliationPeriod = "10s"
    @Option(help: "Interval at which the instances of NotReady nodes are checked.") var nodeMonitorPeriod = "5s"
    @Option(help: "Interval at which the addresses of nodes are updated.") var nodeStatusUpdateFrequency = "5m0s"
    @Option(help: "Work only while holding the lease kube-system/cloud-controller-manager: true or false.")
    var leaderElect = true
    @Option(help: "Run each controller under its own service account: true or false.")
    var useServiceAccountCredentials = false
    @OptionGroup var logging: ComponentLoggingFlags

    func run() async throws {
        let options = try self.options()
        let logger = self.logging.logger(component: "cloud-controller-manager")
        let files = CertificateFiles(logger)
        let server = try self.clientFlags.configuration("cloud-controller-manager", files)
        var configuration = ControllerManager.Configuration(
            client: try KubernetesClient(server, logger: logger),
            rootCAPEM: "",
            seed: .random(in: 0...UInt64.max),
            logger: logger
        )
        if self.useServiceAccountCredentials {
            configuration.accountConnections = try HTTPAPITransport(server.anonymous, logger: logger)
        }
        configuration.leaderElectionIdentity = self.leaderElect ? LeaderIdentity.make() : nil
        let manager = CloudControllerManager(options, configuration: configuration)
        try await ComponentRun.supervised("cloud-controller-manager", logger: logger, following: files) {
            try await manager.run()
        }
    }

    /// Returns the options that the flags describe. Throws `BootstrapError` for a value that is not allowed.
    func options() throws -> CloudControllerManager.Options {
        func duration(_ text: String, _ flag: String) throws -> Duration {
            guard let nanoseconds = DurationText.decode(text), nanoseconds > 0 else {
                throw BootstrapError(.badOption, "\(flag): \"\(text)\" must be a duration above zero, like 1m30s")
            }
            return .nanoseconds(nanoseconds)
        }
        var options = CloudControllerManager.Options(
            socket: String(self.cloudProviderEndpoint.trimmingPrefix("unix://"))
        )
        options.timeout = try duration(self.cloudProviderTimeout, "--cloud-provider-timeout")
        options.routePeriod = try duration(self.routeReconciliationPeriod, "--route-reconciliation-period")
        options.nodeMonitorPeriod = try duration(self.nodeMonitorPeriod, "--node-monitor-period")
        options.nodeStatusUpdatePeriod = try duration(self.nodeStatusUpdateFrequency, "--node-status-update-frequency")
        options.clusterName = self.clusterName
        options.enabled = try self.enabledControllers()
        if !self.configureCloudRoutes { options.enabled.remove(NodeRouteController.name) }
        options.clusterCIDRs = try self.clusterCidr.split(separator: ",").map { text in
            guard let range = CIDR(String(text)) else {
                throw BootstrapError(.badOption, "--cluster-cidr: \(text) is not a CIDR")
            }
            return range
        }
        return options
    }

    private func enabledControllers() throws -> Set<String> {
        let all = CloudControllerManager.controllerNames
        let items = self.controllers.split(separator: ",")
        var enabled = Set(items.contains("*") ? all : [])
        for item in items.reversed() where item != "*" {
            let given = String(item.trimmingPrefix("-"))
            let name = Self.aliases[given] ?? given
            guard all.contains(name) else {
                throw BootstrapError(.badOption, "--controllers: \"\(given)\" is not in the list of known controllers")
            }
            if item.hasPrefix("-") { enabled.remove(name) } else { enabled.insert(name) }
        }
        return enabled
    }
}
