internal import ArgumentParser
internal import Core
internal import NodeConfiguration
internal import Proxy
internal import Supervision

/// `martlet proxy`.
struct ServiceProxyCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(commandName: "proxy", abstract: "Run the service proxy alone.")

    @OptionGroup var clientFlags: ClientFlags
    @Option(help: "Node name; by default the hostname.") var hostnameOverride: String?
    @Option(help: "CIDR ranges for pod IPs, one for each address family, separated by a comma.")
    var clusterCidr = "10.244.0.0/16"
    @Option(help: "This node's pod CIDRs, separated by a comma.") var nodeCidr = "10.244.0.0/24"
    @Option(help: "Port of /healthz and /livez; 0 for none.") var healthzPort = ProxyConfiguration.standardPorts.health
    @Option(help: "Port of /metrics at --metrics-address; 0 for none.")
    var metricsPort = ProxyConfiguration.standardPorts.metrics
    @Option(help: "Listen address of /metrics.") var metricsAddress = "127.0.0.1"
    @Option(help: "The nftables table to manage.") var table = "martlet"
    @OptionGroup var logging: ComponentLoggingFlags

    func run() async throws {
        try HostRequirements.check()
        let logger = self.logging.logger(component: "proxy")
        let files = CertificateFiles(logger)
        var configuration = ProxyConfiguration(
            nodeName: self.hostnameOverride ?? NodeAddress.hostName(),
            podRanges: try [CIDR](networks: self.clusterCidr, flag: "--cluster-cidr"),
            nodePodRanges: try [CIDR](networks: self.nodeCidr, flag: "--node-cidr")
        )
        configuration.healthPort = self.healthzPort == 0 ? nil : self.healthzPort
        configuration.metricsPort = self.metricsPort == 0 ? nil : self.metricsPort
        configuration.metricsAddress = self.metricsAddress
        configuration.tableName = self.table
        let proxy = ServiceProxy(
            configuration: configuration,
            client: try self.clientFlags.client("proxy", files: files, logger: logger),
            clock: SystemWallClock(),
            seed: .random(in: 0...UInt64.max),
            logger: logger
        )
        try await ComponentRun.supervised("proxy", logger: logger, following: files) { try await proxy.run() }
    }
}
