package import Ingress
package import KubernetesAPI
internal import KubernetesClient
package import Settings

/// Ingresses and Gateways: a controller publishes a routing table, and HAProxy serves it on the nodes.
package struct IngressSection: NodeBoundSection {
    package static let scope: SettingScope? = .allControlPlanes

    /// The nodes that get the TLS keys by default. The holder of a join token can register any other node.
    package static let defaultNodes = [
        NodeTrust.controlPlaneLabel,
        "\(NodeTrust.label) in (\(NodeTrust.values.keys.sorted().joined(separator: ",")))",
    ].compactMap { try? LabelSelector($0) }
    private static let allNodes = "all"

    @Setting(
        "Serve Ingresses and Gateways by HAProxy on the nodes, once there are any.",
        flag: "ingress",
        scope: .cluster
    )
    package var enabled = true
    @Setting("The nodes' port for Ingresses without TLS.", scope: .cluster, rule: .port)
    package var httpPort = 80
    @Setting("The nodes' port for Ingresses with TLS.", scope: .cluster, rule: .port)
    package var httpsPort = 443
    @Setting(
        "Name of a GatewayClass to create as soon as the Gateway API's CRDs are installed.",
        rule: SettingRule { NameRules.dnsSubdomain($0).first.map { "is not a name: \($0)" } }
    )
    var gatewayClass: String?
    @Setting(
        """
        Label selector for the nodes that serve ingress and get its TLS keys, such as node-role.kubernetes.io/ingress. \
        By default, control planes and trusted workers do; with `all`, every node does.
        """,
        // Without it, the nodes that it has shut out could read the keys again.
        traits: .survivesRestore,
        rule: SettingRule(Self.problem(withSelector:))
    )
    var nodeSelector: String?
    @Setting("The Secret for hosts without a certificate, instead of a self-signed one.")
    var defaultCertificate: ObjectKey?
    @Setting(
        "The proxies in front of ingress whose X-Forwarded-* headers are trusted.",
        rule: SettingRule {
            $0.count <= HAProxySettings.trustedProxiesMax
                ? nil : "has more than \(HAProxySettings.trustedProxiesMax) CIDRs"
        }
    )
    var trustedProxies: [CIDR] = []
    @Setting("Expect the PROXY protocol from the trusted proxies, instead of those headers.") var proxyProtocol = false
    @Setting("Log every request to Ingresses and Gateways, for `mctl logs`.") var accessLog = false

    /// The settings of the controller.
    package var routing: IngressSettings {
        var routing = IngressSettings()
        routing.httpPort = self.httpPort
        routing.httpsPort = self.httpsPort
        routing.gatewayClass = self.gatewayClass
        routing.defaultCertificate = self.defaultCertificate
        routing.proxy.trustedProxies = self.trustedProxies.map(\.description)
        routing.proxy.usesProxyProtocol = self.proxyProtocol
        routing.proxy.logsAccess = self.accessLog
        routing.nodes =
            switch self.nodeSelector {
            case nil: Self.defaultNodes
            case Self.allNodes?: [.everything]
            case let text?: [try? LabelSelector(text)].compactMap(\.self)
            }
        return routing
    }

    package func validate(_ problems: inout SettingProblems) {
        if self.httpPort == self.httpsPort { problems.add(self.$httpsPort, "is also \(self.$httpPort)") }
        if self.proxyProtocol, self.trustedProxies.isEmpty {
            problems.add(self.$proxyProtocol, "needs the senders' CIDRs in \(self.$trustedProxies)")
        }
    }

    /// Refuses labels that a node may set on itself, because any node could then obtain the TLS keys.
    private static func problem(withSelector text: String) -> String? {
        guard text != Self.allNodes else { return nil }
        do {
            return try LabelSelector(text).requirements.map(\.key).first(where: KubeletLabels.isAllowed).map { key in
                "is unsafe: a node may set the label \(key) on itself, and so choose itself; use a label that begins "
                    + "with node-role.kubernetes.io/ or node-restriction.kubernetes.io/"
            }
        } catch {
            return "is not a label selector: \(error)"
        }
    }

    package func validate(_ problems: inout SettingProblems, in options: ClusterOptions) {
        for claim in options.ports where self.enabled {
            guard let own = [self.$httpPort, self.$httpsPort].first(where: { $0.wrappedValue == claim.port }) else {
                continue
            }
            // The API server may take port 443 from an ingress that nobody has configured.
            if claim.isVital, own.isChanged { problems.add(own, "is also \(claim.setting)") }
            if !claim.isVital, claim.setting.isSet { problems.add(claim.setting, "is a port of the ingress") }
        }
    }
}
