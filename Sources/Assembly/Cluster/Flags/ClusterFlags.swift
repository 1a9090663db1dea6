internal import ArgumentParser
internal import Core
internal import KubernetesAPI

/// The flags of a node's directories, addresses and ports, and of the cluster's ranges and defaults.
package struct ClusterFlags: ParsableArguments {
    /// The alternative names of flags, most of which are kubeadm's.
    static let aliases: [String: String] = [
        "--etcd-port": "--store-port", "--apiserver-advertise-address": "--node-ip", "--pod-network-cidr": "--pod-cidr",
        "--apiserver-bind-port": "--secure-port", "--service-dns-domain": "--cluster-domain",
    ]

    @Option(help: "Directory for persistent data, which must survive a reboot.")
    var dataDir = SettingsFile.dataDirectory

    @Option(help: "Directory for runtime state: sockets, sandboxes and the log.")
    var stateDir = SettingsFile.stateDirectory

    @Option(help: "Path to write the admin kubeconfig to.")
    var kubeconfig = ClusterOptions.defaultKubeconfigPath

    @Option(help: "Directory of registry mirror configuration, laid out like containerd's certs.d.")
    var registryConfigPath = ClusterOptions.defaultRegistryConfigPath

    @Option(help: "Node name; by default the hostname at the first start.")
    var nodeName: String?

    @Option(
        name: [.long, .customLong("apiserver-advertise-address")],
        help: "Node IPs, one per IP family; by default the addresses that route to other machines."
    )
    var nodeIP: String?

    @Option(name: [.long, .customLong("apiserver-bind-port")], help: "The API server's port.")
    var securePort = 6443

    @Option(name: [.customLong("store-port"), .customLong("etcd-port")], help: "The store's port for clients.")
    var storePort = 2379

    @Option(help: "The store's port for other control planes.")
    var storePeerPort = 2380

    @Option(help: "The kubelet's port.")
    var kubeletPort = 10250

    @Option(
        name: [.long, .customLong("pod-network-cidr")],
        help: """
            CIDR ranges for pod IPs, one per IP family, separated by a comma; by default 10.244.0.0/16 and \
            fd00:10:244::/56, as far as the machine has a route to the world of their family. Others are \
            chosen if the machine's networks use these.
            """
    )
    var podCIDR: String?

    @Option(help: "CIDR ranges for Service IPs, one per IP family; by default 10.96.0.0/12 and fd00:10:96::/112.")
    var serviceCIDR: String?

    @Option(name: [.long, .customLong("service-dns-domain")], help: "The cluster's DNS domain.")
    var clusterDomain = "cluster.local"

    @Option(help: "Apply the RuntimeDefault seccomp profile to containers without one: true or false.")
    var seccompDefault = true

    @Option(help: "Install the AdminNetworkPolicy and BaselineAdminNetworkPolicy CRDs and enforce them: true or false.")
    var adminNetworkPolicy = false

    @Option(help: "Run the API server, the store and the controllers as confined users of their own: true or false.")
    var dropRoot = true

    @Option(help: "PID limit per pod (processes and threads); -1 for no limit.")
    var podMaxPids: Int64 = 4096

    @Option(help: "KubeSchedulerConfiguration file, with the scheduler's profiles and extenders.")
    var schedulerConfig = ""

    @Option(help: "Number of terminated pods to keep before the oldest are deleted; 0 for no limit.")
    var terminatedPodGcThreshold = 1000

    @Option(
        help: ArgumentHelp(
            "The number of seconds for which the components' certificates are valid.",
            visibility: .hidden
        )
    )
    var certificateValiditySeconds = 365 * 86_400

    @Option(help: "Preflight checks to ignore, separated by commas, or `all`.")
    var ignorePreflightErrors = ""

    @OptionGroup var cloud: CloudProviderFlag
    @OptionGroup var features: FeatureGateFlags

    /// Creates the flags for the argument parser to fill in.
    package init() {}

    /// Returns the options that the flags describe. Throws `BootstrapError` for a value that is not allowed.
    /// - Parameter families: the IP families to use if the flags name none; by default the machine's.
    package func options(preferring families: [IPFamily]? = nil) throws -> ClusterOptions {
        var options = try self.addressOptions(preferring: families)
        let paths = [self.dataDir, self.stateDir, self.kubeconfig, self.registryConfigPath]
        for path in paths where !path.hasPrefix("/") || path == "/" {
            throw BootstrapError(.badOption, "\(path) is not an absolute path: name one below /")
        }
        guard self.dataDir != self.stateDir else {
            throw BootstrapError(
                .badOption,
                "--data-dir and --state-dir are both \(self.dataDir): choose two directories"
            )
        }
        options.dataDirectory = self.dataDir
        options.stateDirectory = self.stateDir
        options.kubeconfigPath = self.kubeconfig
        options.registryConfigPath = self.registryConfigPath
        for (flag, port) in [
            ("--secure-port", self.securePort), ("--store-port", self.storePort),
            ("--kubelet-port", self.kubeletPort), ("--store-peer-port", self.storePeerPort),
        ] where !(1...65_535).contains(port) {
            throw BootstrapError(.badOption, "\(flag) \(port) is not a valid port: choose one from 1 to 65535")
        }
        options.securePort = self.securePort
        options.storePort = self.storePort
        options.storePeerPort = self.storePeerPort
        options.ignoredChecks = Set(self.ignorePreflightErrors.lowercased().split(separator: ",").map(String.init))
        options.kubeletPort = self.kubeletPort
        if let problem = NameRules.dnsSubdomain(self.clusterDomain.lowercased()).first {
            throw BootstrapError(.badOption, "--cluster-domain \(self.clusterDomain): \(problem)")
        }
        options.domain = self.clusterDomain
        guard self.podMaxPids == -1 || self.podMaxPids > 0 else {
            throw BootstrapError(.badOption, "--pod-max-pids \(self.podMaxPids) is neither a number above 0 nor -1")
        }
        options.hasAdminNetworkPolicy = self.adminNetworkPolicy
        options.dropsRoot = self.dropRoot
        options.seccompDefault = self.seccompDefault
        options.podProcessesMax = self.podMaxPids
        options.schedulerConfigPath = self.schedulerConfig
        guard self.terminatedPodGcThreshold >= 0 else {
            let text = "--terminated-pod-gc-threshold \(self.terminatedPodGcThreshold) is below 0"
            throw BootstrapError(.badOption, text)
        }
        options.terminatedPodThreshold = self.terminatedPodGcThreshold
        guard (6...36_500 * 86_400).contains(self.certificateValiditySeconds) else {
            throw BootstrapError(.badOption, "--certificate-validity-seconds must be from 6 seconds to 100 years")
        }
        options.certificateValidity = .seconds(self.certificateValiditySeconds)
        options.features = try self.features.gates()
        return options
    }
}
