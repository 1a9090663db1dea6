internal import ArgumentParser
internal import ClientSession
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
        let namespace = session.chosenNamespace ?? "kube-system"
        let options = ListOptions(labelSelector: "kubernetes.io/cluster-service=true")
        let server = session.profile.server
        let list = try await session.client.list(CoreV1.Service.self, namespace: namespace, options)
        let services = list.items.map { service in
            let port = service.spec.ports.first ?? CoreV1.ServicePort()
            let isSecure = port.name == "https" || port.port == 443
            let plain = port.name.isEmpty ? service.name : "\(service.name):\(port.name)"
            let target = isSecure ? "https:\(service.name):\(port.name)" : plain
            let title = service.metadata.labels["kubernetes.io/name"] ?? service.name
            return (title, "\(server)/api/v1/namespaces/\(namespace)/services/\(target)/proxy")
        }
        let style = TerminalStyle.output
        let lines = ([("Kubernetes control plane", server)] + services).map {
            "\(style.paint($0, .green)) is running at \(style.paint($1, .yellow))"
        }
        session.terminal.write(
            lines: lines + ["", "To find out what is wrong in the cluster, use '\(ClientProgram.name) why -A'."]
        )
    }
}
