internal import ControllerRuntime
package import Core
internal import KubernetesClient
internal import Logging
internal import RPC
internal import Transport

/// cloud-controller-manager: the controllers that depend on the infrastructure under a cluster, which they ask through
/// a provider's unix socket (`Protos/cloud/v1.proto`).
package struct CloudControllerManager: Sendable {
    /// The settings of the cloud controllers.
    package struct Options: Sendable {
        /// The path of the provider's socket.
        package var socket: String
        /// The deadline of each call to the provider.
        package var timeout = Duration.seconds(30)
        /// The cluster's name, as the provider is told it.
        package var clusterName = "kubernetes"
        /// The names of the controllers to run, as far as the provider has their services.
        package var enabled = Set(CloudControllerManager.controllerNames)
        /// The networks of all pods; without one no routes are made.
        package var clusterCIDRs: [CIDR] = []
        /// The interval at which nodes' addresses are compared with their instances'.
        package var nodeStatusUpdatePeriod = Duration.seconds(300)
        /// The interval at which the instances of nodes that are not ready are looked at.
        package var nodeMonitorPeriod = Duration.seconds(5)
        /// The interval at which routes are compared with the nodes.
        package var routePeriod = Duration.seconds(10)

        /// The defaults for a provider at a socket.
        package init(socket: String) { self.socket = socket }
    }

    /// The names that `--controllers` takes.
    package static let controllerNames = [
        CloudNodeController.name, CloudNodeLifecycleController.name, NodeRouteController.name,
        ServiceLoadBalancerController.name,
    ]

    private let options: Options
    private let configuration: ControllerManager.Configuration

    /// - Parameter configuration: client, credentials, leader election, clock and logger; the rest is not used.
    package init(_ options: Options, configuration: ControllerManager.Configuration) {
        self.options = options
        self.configuration = configuration
    }

    /// Runs until cancelled.
    /// - Throws: `LeadershipLost` when another process has to take over.
    package func run() async throws {
        let http = try HTTPClient(endpoint: .unix(path: self.options.socket), logger: self.configuration.logger)
        let provider = ProviderClient(rpc: GRPCClient(http: http), timeout: self.options.timeout)
        do {
            // This precedes the election, so that a manager without a provider cannot keep a working one from leading.
            let info = try await self.awaitInfo(of: provider)
            try await ProviderClient.$current.withValue(provider) {
                let manager = ControllerManager(self.configuration)
                try await manager.run(self.controllers(for: info), as: "cloud-controller-manager")
            }
        } catch {
            await http.shutdown()
            throw error
        }
    }

    private func awaitInfo(of provider: ProviderClient) async throws -> CloudV1.GetProviderInfoResponse {
        let call = ProviderCall(CloudV1.IdentityService.getProviderInfo, CloudV1.GetProviderInfoRequest())
        var backoff = Backoff(first: .milliseconds(100), max: .seconds(10))
        while true {
            switch await provider.answer(to: call) {
            case .success(let answer):
                let info = CloudV1.GetProviderInfoResponse(underlying: answer)
                let names = self.controllers(for: info).map { type(of: $0).name }.joined(separator: ",")
                self.configuration.logger.info(
                    "connected to the cloud provider",
                    metadata: [LogKey.name: "\(info.name)", "controllers": "\(names)"]
                )
                return info
            case .failure(let failure):
                try Task.checkCancellation()
                self.configuration.logger.warning(
                    "waiting for the cloud provider",
                    metadata: [LogKey.path: "\(self.options.socket)", LogKey.error: "\(failure)"]
                )
            }
            try await self.configuration.clock.sleep(for: backoff.next())
        }
    }

    private func controllers(for info: CloudV1.GetProviderInfoResponse) -> [any Controller] {
        let options = self.options
        var all: [any Controller] = []
        if info.instances {
            all.append(CloudNodeController(period: options.nodeStatusUpdatePeriod))
            all.append(CloudNodeLifecycleController(period: options.nodeMonitorPeriod))
        }
        if info.routes, !options.clusterCIDRs.isEmpty {
            all.append(
                NodeRouteController(
                    clusterName: options.clusterName,
                    clusterCIDRs: options.clusterCIDRs,
                    period: options.routePeriod
                )
            )
        }
        if info.loadBalancers { all.append(ServiceLoadBalancerController(clusterName: options.clusterName)) }
        return all.filter { options.enabled.contains(type(of: $0).name) }
    }
}
