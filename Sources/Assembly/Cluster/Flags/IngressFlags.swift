internal import ArgumentParser
internal import KubernetesAPI

/// The flags of the ingress controller, which all nodes of a cluster have in common.
struct IngressFlags: ParsableArguments {
    @Option(help: "Serve Ingresses and Gateways by HAProxy on the nodes, once there are any: true or false.")
    var ingress = true

    @Option(name: .customLong("ingress-http-port"), help: "The nodes' port for Ingresses without TLS.")
    var httpPort = 80

    @Option(name: .customLong("ingress-https-port"), help: "The nodes' port for Ingresses with TLS.")
    var httpsPort = 443

    @Option(
        name: .customLong("ingress-node-selector"),
        help: ArgumentHelp(
            "Label selector for the nodes that serve ingress and get its TLS keys, such as "
                + "node-role.kubernetes.io/ingress. If it is empty, all nodes do."
        )
    )
    var nodeSelector = ""

    func apply(to options: inout ClusterOptions) throws {
        guard [self.httpPort, self.httpsPort].allSatisfy((1...65_535).contains), self.httpPort != self.httpsPort else {
            throw BootstrapError(.badOption, "--ingress-http-port and --ingress-https-port must be two valid ports")
        }
        options.hasIngress = self.ingress
        (options.ingressHTTPPort, options.ingressHTTPSPort) = (self.httpPort, self.httpsPort)
        options.ingressNodes = try self.nodes()
    }

    /// Refuses labels that a node may put on itself: with one of those, any node could help itself to the keys.
    private func nodes() throws -> LabelSelector {
        let selector: LabelSelector
        do {
            selector = try LabelSelector(self.nodeSelector)
        } catch {
            throw BootstrapError(.badOption, "--ingress-node-selector \(self.nodeSelector): \(error)")
        }
        guard let key = selector.requirements.map(\.key).first(where: KubeletLabels.isAllowed) else { return selector }
        throw BootstrapError(
            .badOption,
            "--ingress-node-selector: a node may set the label \(key) on itself, and so choose itself; use a label "
                + "that begins with node-role.kubernetes.io/ or node-restriction.kubernetes.io/"
        )
    }
}
