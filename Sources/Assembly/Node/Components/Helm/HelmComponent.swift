package import ControllerRuntime
package import DesiredObjects
internal import HelmCharts
internal import KubernetesAPI
package import KubernetesClient
package import NodeConfiguration
internal import Settings

extension HelmSection: NodeComponent {
    package var logNames: [String] { [] }

    package func install(with client: KubernetesClient, clock: any WallClock) async throws {
        if self.enabled { try await client.installDefinitions(HelmDefinitions.specs, group: HelmDefinitions.group) }
    }

    package func desiredObjects(_ options: ClusterOptions) -> [DesiredObject] {
        self.enabled
            ? DesiredObject.controller(account: HelmChartController.name, rules: HelmChartController.rules) : []
    }

    package func controllers(_ options: ClusterOptions) -> [any Controller] {
        let settings = HelmChartController.Settings(
            image: self.image,
            namespaces: self.namespaces,
            apiPort: options.apiServer.port
        )
        return self.enabled ? [HelmChartController(settings)] : []
    }
}
