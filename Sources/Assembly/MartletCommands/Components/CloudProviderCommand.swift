internal import ArgumentParser
internal import CloudProvider
internal import Supervision

/// `martlet cloud-provider`.
struct CloudProviderCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "cloud-provider",
        abstract: "Run the cloud provider for bare machines: an inventory, TCP load balancers and routes.",
        discussion: """
            `martlet cloud-controller-manager` on the same machine calls it. The inventory may be changed at any time:

              machines:
              - {name: node-1, internalIP: 192.0.2.11, zone: rack-1, region: cellar, instanceType: small}
              - {name: node-2, internalIP: 192.0.2.12, state: shutdown}   # or running, or gone
              loadBalancers: {interface: eth0, addresses: [192.0.2.240/29]}
            """
    )
    static let socket = "/run/martlet-cloud/provider.sock"

    @Option(help: "Path of the inventory.") var config: String
    @Option(help: "Path of the socket to serve at.") var address = Self.socket
    @Option(help: "File in which load balancers are kept across restarts.")
    var stateFile = "/var/lib/martlet-cloud/load-balancers.json"
    @Flag(help: "Route pod CIDRs to their nodes on this machine, which must be the nodes' gateway.") var routes = false
    @OptionGroup var logging: ComponentLoggingFlags

    func run() async throws {
        let logger = self.logging.logger(component: "cloud-provider")
        let configuration = BareProvider.Configuration(
            inventoryPath: self.config,
            socket: self.address,
            statePath: self.stateFile,
            makesRoutes: self.routes
        )
        try await ComponentRun.supervised("cloud-provider", logger: logger) {
            try await BareProvider(configuration, logger: logger).run()
        }
    }
}
