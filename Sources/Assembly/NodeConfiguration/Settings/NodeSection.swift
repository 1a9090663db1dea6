internal import KubernetesAPI
package import Settings

/// The settings of the Node object.
package struct NodeSection: NodeBoundSection {
    /// The kinds of cloud provider.
    enum CloudProvider: String, CaseIterable, SettingValue {
        case external
    }

    @Setting("Node name; by default the hostname at the first start.", traits: .identity, rule: .domain)
    package var name: String?
    @Setting(
        "Node IPs, one per IP family; by default the addresses that route to other machines.",
        flag: .direct("node-ip", aliases: ["apiserver-advertise-address"]),
        traits: .neverEmpty,
        rule: .nodeAddresses
    )
    package var ips: [IPAddress]?
    @Setting(
        "Addresses that are forwarded to this node alone, one per IP family, such as a cloud machine's public one.",
        flag: .direct("node-external-ip"),
        rule: SettingRule { $0.isEmpty ? nil : SettingRule.nodeAddresses.validate($0) }
    )
    package var externalIPs: [IPAddress] = []
    @Setting("Labels of the Node.", traits: .repeatable, rule: .labels) var labels: [String: String] = [:]
    @Setting("Taints of the Node. The flag takes them as key=value:effect,key:effect.", traits: .repeatable)
    var taints: [CoreV1.Taint] = []
    @Setting(
        "With `external`, the node takes no pods until a cloud controller manager has initialized it.",
        flag: "cloud-provider"
    )
    var cloudProvider: CloudProvider?

    package func validate(_ problems: inout SettingProblems, in options: ClusterOptions) {
        let network = options.networking
        for address in self.ips ?? [] where !options.families.contains(address.family) {
            let problem: SettingPhrase = "is of no IP family of \(network.$podCIDRs) and \(network.$serviceCIDRs)"
            problems.add(self.$ips, problem, item: address.description)
        }
        if options.isWorker, let key = self.labels.keys.filter({ !KubeletLabels.isAllowed($0) }).min() {
            let remedy = "an administrator can, with `kubectl label node`"
            problems.add(self.$labels, "is a label that a worker may not give itself; \(remedy)", item: key)
        }
    }
}

extension SettingRule where Value == [String: String] {
    /// Allows the keys and values of labels.
    static let labels = Self { labels in
        let problems = labels.flatMap { NameRules.qualifiedName($0) + NameRules.labelValue($1) }
        return problems.min().map { "is not a set of labels: \($0)" }
    }
}

extension SettingRule where Value == [IPAddress] {
    /// Allows one address of each IP family, which pods can reach.
    fileprivate static let nodeAddresses = Self { addresses in
        guard !addresses.isEmpty else { return "has no address" }
        if let address = addresses.first(where: { !$0.isGlobalUnicast }) {
            return
                "has \(address), which is unreachable from pods: leave it out, which also works without a network"
        }
        return Set(addresses.map(\.family)).count == addresses.count ? nil : "has two addresses of one IP family"
    }
}
