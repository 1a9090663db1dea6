package import ArgumentParser
internal import Core
package import Kubelet
internal import KubernetesAPI
package import Logging

/// The flags that make up a kubelet's configuration, for `martlet kubelet` and for `--kubelet-arg`.
package struct KubeletFlags: ParsableArguments {
    @Option(help: "CRI socket of the container runtime.") var containerRuntimeEndpoint =
        "unix:///run/martlet/runtime.sock"
    @Option(help: "Node name; by default the hostname.") var hostnameOverride: String?
    @Option(help: "The node's IP addresses: one per IP family, separated by a comma.") var nodeIp: String?
    @Option(help: "The kubelet's root directory, which holds pod volumes.") var rootDir = "/var/lib/martlet/kubelet"
    @Option(help: "Path of the static pod manifests.") var podManifestPath: String?
    @Option(help: "Cluster DNS server address for pods.") var clusterDns = "10.96.0.10"
    @Option(help: "The cluster's DNS domain.") var clusterDomain = "cluster.local"
    @Option(help: "The node's own resolv.conf file.") var resolvConf = "/etc/resolv.conf"
    @Option(help: "Directory for container logs.") var podLogsDir = "/var/log/pods"
    @Option(help: "Size above which a container log is rotated.") var containerLogMaxSize = "10Mi"
    @Option(help: "Number of log files to keep per container.") var containerLogMaxFiles = 5
    @Option(help: "The kubelet's port.") var port = 10250
    @Option(help: "Listen address for --port; by default all of the node's IP families.") var address: String?
    @Option(help: "Apply the RuntimeDefault seccomp profile to containers without one: true or false.")
    var seccompDefault = false
    @Option(help: "Longest delay before a crashed container is restarted, from 1s to 5m.")
    var maxContainerRestartPeriod = "5m"
    @OptionGroup(title: "Node") var node: KubeletNodeFlags
    @OptionGroup(title: "Control groups") var cgroups: KubeletCgroupFlags
    /// The flags for certificates, which apply only to a standalone kubelet.
    @OptionGroup(title: "Certificates") package var certificates: KubeletCertificateFlags
    @OptionGroup(title: "Access") var access: KubeletAccessFlags
    @OptionGroup(title: "Isolation") var isolation: KubeletIsolationFlags
    @OptionGroup(title: "Eviction") var eviction: EvictionFlags
    @OptionGroup(title: "Resources") var resources: KubeletResourceFlags
    @OptionGroup(title: "Shutdown") var shutdown: ShutdownFlags
    @OptionGroup var features: FeatureGateFlags

    /// Creates the flags for the argument parser to fill in.
    package init() {}

    /// The kubelet configuration built from the flags.
    /// - Parameter logger: is told of feature gates that have no effect.
    package func settings(logger: Logger? = nil) throws -> Kubelet.Configuration {
        let socket = self.containerRuntimeEndpoint
        var configuration = Kubelet.Configuration(
            nodeName: self.hostnameOverride ?? NodeAddress.hostName(),
            nodeIPs: self.nodeIp?.split(separator: ",").map(String.init) ?? [NodeAddress.detect()],
            runtimeSocketPath: socket.hasPrefix("unix://") ? String(socket.dropFirst(7)) : socket
        )
        configuration.areNodeIPsDetected = self.nodeIp == nil
        configuration.rootDirectory = self.rootDir
        configuration.podManifestPath = self.podManifestPath
        configuration.clusterDNS = self.clusterDns.split(separator: ",").map(String.init)
        configuration.clusterDomain = self.clusterDomain
        configuration.resolvConfPath = self.resolvConf
        configuration.podLogsDirectory = self.podLogsDir
        guard let size = try? Quantity(self.containerLogMaxSize), size > .zero, self.containerLogMaxFiles > 1 else {
            throw ValidationError(
                "--container-log-max-size must be a quantity like 10Mi, and --container-log-max-files at least 2"
            )
        }
        configuration.logMaxBytes = size.value
        configuration.logMaxFiles = self.containerLogMaxFiles
        guard let period = DurationText.decode(self.maxContainerRestartPeriod).map({ Duration.nanoseconds($0) }),
            period >= .seconds(1), period <= .seconds(300)
        else {
            throw ValidationError(
                "--max-container-restart-period must be from 1s to 5m, not \"\(self.maxContainerRestartPeriod)\""
            )
        }
        configuration.crashBackOffMax = period
        configuration.filtersAllCalls = self.seccompDefault
        configuration.port = self.port
        configuration.address = self.address ?? (configuration.nodeIPs.joined().contains(":") ? "::" : "0.0.0.0")
        try self.node.apply(to: &configuration)
        try self.cgroups.apply(to: &configuration)
        try self.access.apply(to: &configuration.access)
        try self.eviction.apply(to: &configuration)
        try self.resources.apply(to: &configuration)
        try self.shutdown.apply(to: &configuration)
        try self.certificates.apply(to: &configuration)
        configuration.features = try self.features.gates(logger: logger)
        try self.isolation.apply(to: &configuration)
        return configuration
    }
}
