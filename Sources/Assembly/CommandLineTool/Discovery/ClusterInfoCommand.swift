internal import ArgumentParser
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// `mctl cluster-info`.
struct ClusterInfoCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "cluster-info",
        abstract: "Show the URLs of the API server and of the cluster's own Services."
    )

    @OptionGroup(title: "Connection") var global: GlobalOptions

    func run(_ session: Session) async throws {
        var request = APIRequest(.list, CoreV1.Service.resource, namespace: session.chosenNamespace ?? "kube-system")
        request.query = [("labelSelector", "kubernetes.io/cluster-service=true")]
        let server = session.profile.server
        let services = try await session.client.json(request).list("items").map { service in
            let name = service.text("metadata.name")
            let port = service.list("spec.ports").first ?? .null
            let isSecure = port["name"] == "https" || port["port"] == 443
            let target =
                isSecure ? "https:\(name):\(port.text("name"))" : name + (port["name"]?.string.map { ":" + $0 } ?? "")
            let title = service[at: "metadata.labels", key: "kubernetes.io/name"]?.string ?? name
            return (title, "\(server)/api/v1/namespaces/\(service.text("metadata.namespace"))/services/\(target)/proxy")
        }
        let style = TerminalStyle.output
        let lines = ([("Kubernetes control plane", server)] + services).map {
            "\(style.paint($0, .green)) is running at \(style.paint($1, .yellow))"
        }
        session.terminal.write(
            lines: lines + ["", "To find out what is wrong in the cluster, use '\(MctlCommand.name) why -A'."]
        )
    }
}
