package import Reporting
internal import Runtime

/// Something at the usual paths that the node does not use, or that takes the place of its own. Each is a finding of
/// `martlet status` and an event of the Node.
package enum HostPathConflict: Codable, Hashable, Sendable {
    /// The usual path of the kubelet's directory holds other files.
    case kubeletDirectory(path: String)
    /// A CNI configuration was there before the built-in network's.
    case earlierNetwork(path: String)
    /// A CNI provider has been installed beside the built-in network.
    case provider(path: String, plugin: String)
    /// New pods use a CNI configuration that does not build on the built-in network.
    case otherNetwork(path: String)

    /// The plugins of CNI providers that bring their own routes and addresses. Beside the built-in network, these
    /// collide with the bridge's, and would leave new pods unreachable.
    static let providerPlugins: Set<String> = [
        "antrea", "calico", "cilium-cni", "flannel", "kube-ovn", "ovn-k8s-cni-overlay", "weave-net",
    ]

    /// Judges the CNI configurations in the directory that the built-in network shares. Pure.
    static func among(_ networks: [NetworkConfigurations.Summary], bridge: String) -> [HostPathConflict] {
        let providers = networks.filter { Self.providerPlugins.contains($0.plugin) }
        let conflicts = providers.map { Self.provider(path: $0.path, plugin: $0.plugin) }
        // Multus leaves a pod's first interface to the configuration that comes after its own.
        guard let first = networks.first(where: { !providers.contains($0) && !$0.plugin.hasPrefix("multus") }),
            first.bridge != bridge
        else { return conflicts }
        return conflicts + [.otherNetwork(path: first.path)]
    }

    /// The reason of the event.
    package var reason: String {
        switch self {
        case .kubeletDirectory, .earlierNetwork: "HostPathInUse"
        case .provider, .otherNetwork: "PodNetworkConflict"
        }
    }

    package var finding: Finding {
        let handOver = "set `networking.backend: none` (--network-backend none) on every node and restart Martlet"
        return switch self {
        case .kubeletDirectory(let path):
            Finding(
                .hostPathConflict,
                "the pods' volumes are not below \(path), where CSI drivers and device plugins look for them",
                cause: "it holds files that are not Martlet's, such as those of another kubelet",
                remedy: "move them away, run \(command: .stop(.all)), and start Martlet again"
            )
        case .earlierNetwork(let path):
            Finding(
                .hostPathConflict,
                "\(path) and the other CNI configurations beside it are not used",
                cause: "it was there before the built-in pod network, and may be another runtime's",
                remedy: "move it away and restart Martlet; to use it instead, \(handOver)"
            )
        case .provider(let path, let plugin):
            Finding(
                .hostPathConflict,
                "the CNI provider \(plugin) is installed, but the built-in pod network is still on",
                cause: "their addresses and routes would collide, so that \(path) is not used",
                remedy: "to hand the pod network over, \(handOver); else uninstall the provider and delete that file"
            )
        case .otherNetwork(let path):
            Finding(
                .hostPathConflict,
                "new pods use \(path) instead of the built-in pod network",
                cause: "its name comes first. Martlet's NetworkPolicies and routes between nodes miss those pods",
                remedy: "to hand the pod network over, \(handOver); else delete that file"
            )
        }
    }
}

extension HostPaths {
    /// The conflicts that there are now. Blocks.
    package var conflicts: [HostPathConflict] {
        var taken: [HostPathConflict] = self.isKubeletTaken ? [.kubeletDirectory(path: self.kubelet)] : []
        var networks: [HostPathConflict] = []
        if !self.options.hasExternalNetwork {
            taken += self.earlierNetworks.prefix(1).map { .earlierNetwork(path: $0) }
            let all =
                self.hasNetworkConfiguration
                ? NetworkConfigurations(directory: self.networkConfiguration).summaries : []
            networks = HostPathConflict.among(all, bridge: self.options.bridgeName)
        }
        return (self.options.ignoredChecks.isDisjoint(with: ["all", "hostpaths"]) ? taken : []) + networks
    }
}
