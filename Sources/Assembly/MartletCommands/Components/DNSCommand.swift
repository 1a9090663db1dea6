internal import ArgumentParser
internal import Core
internal import DNS
internal import DNSMessages
internal import Identity
internal import Reporting
internal import Supervision

/// `martlet dns`.
struct DNSCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "dns",
        abstract: "Run the cluster's DNS server alone."
    )

    @OptionGroup var clientFlags: ClientFlags
    @Option(help: "Listen addresses, separated by commas.") var address = "0.0.0.0"
    @Option(help: "Listen port.") var port = 53
    @Option(help: "The cluster's DNS domain.") var clusterDomain = "cluster.local"
    @Option(help: "resolv.conf file listing the upstream servers for names outside the cluster.") var resolvConf =
        "/etc/resolv.conf"
    @Option(help: "Clients allowed to query, besides this machine: addresses and CIDRs, separated by commas.")
    var allowQuery = "10.244.0.0/16"
    @OptionGroup var logging: ComponentLoggingFlags

    func run() async throws {
        guard let domain = DNSName(self.clusterDomain) else {
            throw BootstrapError(.badOption, "--cluster-domain \(self.clusterDomain) is not a domain name")
        }
        let clients = try self.allowQuery.split(separator: ",").map { text in
            guard let block = CIDR(addressOrRange: String(text)) else {
                throw BootstrapError(.badOption, "--allow-query \(text) is neither an address nor a CIDR")
            }
            return block
        }
        let addresses = try self.address.split(separator: ",", omittingEmptySubsequences: false).map { text in
            guard let address = IPAddress(String(text)) else {
                throw BootstrapError(.badOption, "--address \(text) is no IP address")
            }
            return address
        }
        let logger = self.logging.logger(component: "dns")
        let files = CertificateFiles(logger)
        var configuration = DNSConfiguration(addresses: addresses, port: self.port, domain: domain, clients: clients)
        configuration.resolverPath = self.resolvConf
        let server = DNSServer(
            configuration: configuration,
            client: try self.clientFlags.client("dns", files: files, logger: logger),
            clock: SystemWallClock(),
            seed: .random(in: 0...UInt64.max),
            logger: logger
        )
        try await ComponentRun.supervised("dns", logger: logger, following: files) { try await server.run() }
    }
}
