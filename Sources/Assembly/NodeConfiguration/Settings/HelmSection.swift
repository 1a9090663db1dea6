internal import KubernetesAPI
internal import Settings

/// k3s' HelmChart objects: their CRDs, and the controller that runs Helm for them.
package struct HelmSection: SettingsSection {
    static let scope: SettingScope? = .allControlPlanes

    @Setting("Install the charts of HelmChart objects, as k3s does.", flag: "helm-charts") package var enabled = true
    @Setting(
        "The namespaces whose HelmCharts are installed, or *. Whoever may write in them can become an administrator.",
        flag: "helm-chart-namespaces"
    )
    package var namespaces = ["kube-system"]
    @Setting(
        "The image of the Jobs that run Helm. It needs helm, sh and awk.",
        rule: SettingRule { ImageName.problem(with: $0).map { "is not an image's name: \($0)" } }
    )
    package var image = "alpine/helm:3.19.0"
}
