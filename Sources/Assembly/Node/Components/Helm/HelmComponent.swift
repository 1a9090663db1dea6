internal import ControllerRuntime
internal import HelmCharts
internal import KubernetesAPI
internal import KubernetesClient
internal import Settings

/// k3s' HelmChart objects: their CRDs, and the controller that runs Helm for them.
struct HelmComponent: NodeComponent {
    static let scope: SettingScope? = .allControlPlanes

    @Setting("Install the charts of HelmChart objects, as k3s does.", flag: "helm-charts") var enabled = true
    @Setting(
        "The namespaces whose HelmCharts are installed, or *. Whoever may write in them can become an administrator.",
        flag: "helm-chart-namespaces"
    )
    var namespaces = ["kube-system"]
    @Setting(
        "The image of the Jobs that run Helm. It needs helm, sh and awk.",
        rule: SettingRule { ImageName.problem(with: $0).map { "is not an image's name: \($0)" } }
    )
    var image = "alpine/helm:3.19.0"

    var logNames: [String] { [] }

    func install(with client: KubernetesClient, clock: any WallClock) async throws {
        if self.enabled { try await client.installDefinitions(HelmDefinitions.specs, group: HelmDefinitions.group) }
    }

    func desiredObjects(_ options: ClusterOptions) -> [DesiredObject] {
        self.enabled
            ? DesiredObject.controller(account: HelmChartController.name, rules: HelmChartController.rules) : []
    }

    func controllers(_ options: ClusterOptions) -> [any Controller] {
        let settings = HelmChartController.Settings(
            image: self.image,
            namespaces: self.namespaces,
            apiPort: options.apiServer.port
        )
        return self.enabled ? [HelmChartController(settings)] : []
    }
}
