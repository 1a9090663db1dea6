internal import ArgumentParser
internal import Core
internal import Proxy

/// `martlet proxy`.
struct ServiceProxyCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(commandName: "proxy", abstract: "Run the service proxy alone.")

    @OptionGroup var clientFlags: ClientFlags
    @Option(help: "Node name; by default the hostname.") var hostnameOverride: String?
    @Option(help: "CIDR range for pod IPs.") var clusterCidr = "10.244.0.0/16"
    @Option(help: "This node's pod CIDR.") var nodeCidr = "10.244.0.0/24"
    @Option(help: "The nftables table to manage.") var table = "martlet"
    @OptionGroup var logging: LoggingFlags

    func run() async throws {
        try HostRequirements.check()
        let logger = self.logging.logger()
        let files = CertificateFiles(logger)
        var configuration = ProxyConfiguration(
            nodeName: self.hostnameOverride ?? NodeAddress.hostName(),
            podCIDR: self.clusterCidr,
            nodePodCIDR: self.nodeCidr
        )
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
