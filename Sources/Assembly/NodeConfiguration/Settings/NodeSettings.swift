package import KubernetesAPI
package import Logs
internal import NodeState
package import Settings

/// All settings of a node: the configuration file, and the flags of `martlet up`, `init`, `join` and `restore`.
///
/// To add a setting, declare it in its section, use it, and write the output of `martlet config explain --markdown`
/// to the guide's reference page. To add a component, add its section here and conform that to `NodeComponent`.
package struct NodeSettings: SettingsRoot {
    package static let schema = SettingsSchema<NodeSettings>()
    package static let isStandalone = false
    @Setting(
        "The role that the machine must have. Commands that would give it another one refuse to run.",
        traits: .fileOnly
    )
    package var role: NodeRole?
    @Setting(
        "Directory for persistent data, which must survive a reboot.",
        flag: "data-dir",
        traits: .identity,
        rule: .directory
    )
    package var dataDirectory = ClusterLayout.defaultDataDirectory
    @Setting(
        "Directory for runtime state: sockets, sandboxes and the log.",
        flag: "state-dir",
        traits: .neverEmpty,
        rule: .directory
    )
    package var stateDirectory = ClusterLayout.defaultStateDirectory
    @Setting("Path to write the admin kubeconfig to.", traits: [.path, .neverEmpty], rule: .directory)
    package var kubeconfig = "/etc/martlet/admin.kubeconfig"
    @Setting(
        "The number of seconds for which the components' certificates are valid.",
        traits: .hidden,
        rule: .within(6...36_500 * 86_400)
    )
    var certificateValiditySeconds = 365 * 86_400
    @Setting("Run the API server, the store and the controllers as confined users of their own.")
    package var dropRoot = true
    @Setting("Use the machine's crun, runc, nft, HAProxy and CNI plugins where it has them, and not the bundled ones.")
    package var preferHostPrograms = false
    @Setting("Preflight checks to ignore, or `all`.", rule: .normalizing { Set($0.map { $0.lowercased() }) })
    var ignorePreflightErrors: Set<String> = []
    @Setting(FeatureGates.help, scope: .cluster, traits: .repeatable)
    package var featureGates = FeatureGates()
    @Setting("Phases of `kubeadm init` to skip.", scope: .cluster, rule: .normalizing(InitPhase.expanded))
    package var skipPhases: Set<InitPhase> = []

    package var logging = LoggingSection()
    package var node = NodeSection()
    package var runtime = RuntimeSection()
    package var localRegistry = LocalRegistrySection()
    package var localNodes = LocalNodesSection()
    package var networking = NetworkingSection()
    package var proxy = ProxySection()
    package var metrics = MetricsSection()
    package var controlPlane = ControlPlaneSection()
    package var dns = DNSSection()
    package var volumes = VolumesSection()
    package var ingress = IngressSection()
    package var loadBalancers = BalancerSection()
    package var tunnel = TunnelSection()
    var helm = HelmSection()
    package var upgrades = UpgradeSection()
    package var firewall = FirewallSection()
    package var store = StoreSection()
    package var backups = BackupsSection()
    package var apiServer = APIServerSection()
    var history = HistorySection()
    package var dashboard = DashboardSection()
    var controllers = ControllersSection()
    package var scheduler = SchedulerSection()
    package var kubelet = KubeletSection()

    package init() {}

    /// The settings that say which of a machine's clusters is meant.
    package static let locating = [\Self.$dataDirectory, \.$stateDirectory, \.$kubeconfig].map(Self.descriptor)

    package func validate(_ problems: inout SettingProblems) {
        if self.dataDirectory == self.stateDirectory {
            problems.add(self.$dataDirectory, "is also \(self.$stateDirectory): choose two directories")
        }
        self.history.validate(&problems, quota: self.store.etcd.servers.isEmpty ? self.store.$quotaBytes : nil)
    }
}

/// The settings of a node that one source sets.
package typealias NodeDocument = SettingsDocument<NodeSettings>

package struct LoggingSection: SettingsSection {
    @Setting("Format of the node's log.") package var format = LogFormat.text
}

extension SettingRule where Value == String {
    /// Allows an absolute path other than the root.
    static let directory = Self { $0.hasPrefix("/") && $0 != "/" ? nil : "is not an absolute path: name one below /" }

    /// Allows a DNS subdomain, in any case.
    static let domain = Self { NameRules.dnsSubdomain($0.lowercased()).first.map { "is not a DNS name: \($0)" } }
}
