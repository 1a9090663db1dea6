internal import ArgumentParser
internal import Core

/// The flags that say which cluster is meant: the same for all commands that work on one.
struct ClusterFlags: ParsableArguments {
    @Option(help: "What must outlive a restart of the machine.")
    var dataDir = "/var/lib/martlet"

    @Option(help: "Sockets, sandboxes and the log.")
    var stateDir = "/run/martlet"

    @Option(help: "Where the administrator's kubeconfig is written.")
    var kubeconfig = "/etc/martlet/admin.kubeconfig"

    @Option(help: "Who stands in for registries: a directory as containerd's certs.d.")
    var registryConfigPath = "/etc/martlet/certs.d"

    @Option(help: "The node's name; by default the machine's.")
    var nodeName: String?

    @Option(help: "The node's address; by default the one that leads to other machines.")
    var nodeIP: String?

    @Option(help: "The API server's port.")
    var securePort = 6443

    @Option(name: [.customLong("store-port"), .customLong("etcd-port")], help: "The store's port at 127.0.0.1.")
    var storePort = 2379

    @Option(help: "The kubelet's port.")
    var kubeletPort = 10250

    @Option(help: "The DNS server's port.")
    var dnsPort = 10053

    @Option(help: "The addresses of pods.")
    var podCIDR = "10.244.0.0/16"

    @Option(help: "The addresses of services.")
    var serviceCIDR = "10.96.0.0/12"

    @Option(help: "The cluster's domain.")
    var clusterDomain = "cluster.local"

    @Option(help: "Whether the runtime's seccomp profile is that of containers without one: true or false.")
    var seccompDefault = true

    @Option(help: "Processes and threads that a pod may have; -1 for any number.")
    var podMaxPids: Int64 = 4096

    @Option(help: "Terminated pods beyond which the oldest are deleted; 0 for no limit.")
    var terminatedPodGcThreshold = 1000

    @Option(help: ArgumentHelp("How many seconds certificates hold; a year by default.", visibility: .hidden))
    var certificateValiditySeconds = 365 * 86_400

    @OptionGroup var features: FeatureGateFlags

    /// The flags as one value, checked.
    func options() throws -> ClusterOptions {
        guard let podRange = CIDR(ipv4Network: self.podCIDR), podRange.prefixLength <= 29 else {
            throw BootstrapError(.badOption, "--pod-cidr \(self.podCIDR) is no range of at least 8 IPv4 addresses")
        }
        guard let serviceRange = CIDR(ipv4Network: self.serviceCIDR), serviceRange.prefixLength <= 28 else {
            throw BootstrapError(.badOption, "--service-cidr \(self.serviceCIDR) is no range of at least 16 addresses")
        }
        let address = self.nodeIP ?? NodeAddress.detect()
        guard IPAddress(keepingMapped: address)?.isIPv4 == true else {
            throw BootstrapError(.badOption, "--node-ip \(address) is no IPv4 address")
        }
        let isReachable = NodeAddress.isReachable(address)
        guard isReachable || self.nodeIP == nil else {
            throw BootstrapError(.badOption, "--node-ip \(address) is an address that no pod can reach")
        }
        let paths = [self.dataDir, self.stateDir, self.kubeconfig, self.registryConfigPath]
        for path in paths where !path.hasPrefix("/") || path == "/" {
            throw BootstrapError(.badOption, "\(path) is no absolute path")
        }
        guard self.dataDir != self.stateDir else {
            throw BootstrapError(.badOption, "--data-dir and --state-dir are both \(self.dataDir)")
        }
        var options = ClusterOptions(
            nodeName: (self.nodeName ?? NodeAddress.hostName()).lowercased(),
            nodeAddress: address,
            podRange: podRange,
            serviceRange: serviceRange
        )
        // A machine without a network is reached at the gateway of its pods.
        if !isReachable { options.nodeAddress = options.podGateway }
        options.dataDirectory = self.dataDir
        options.stateDirectory = self.stateDir
        options.kubeconfigPath = self.kubeconfig
        options.registryConfigPath = self.registryConfigPath
        for (flag, port) in [
            ("--secure-port", self.securePort), ("--store-port", self.storePort),
            ("--kubelet-port", self.kubeletPort), ("--dns-port", self.dnsPort),
        ] where !(1...65_535).contains(port) {
            throw BootstrapError(.badOption, "\(flag) \(port) is no port")
        }
        options.securePort = self.securePort
        options.storePort = self.storePort
        options.kubeletPort = self.kubeletPort
        options.dnsPort = self.dnsPort
        options.domain = self.clusterDomain
        guard self.podMaxPids == -1 || self.podMaxPids > 0 else {
            throw BootstrapError(.badOption, "--pod-max-pids \(self.podMaxPids) is neither a number above 0 nor -1")
        }
        options.seccompDefault = self.seccompDefault
        options.podProcessesMax = self.podMaxPids
        guard self.terminatedPodGcThreshold >= 0 else {
            let text = "--terminated-pod-gc-threshold \(self.terminatedPodGcThreshold) is below 0"
            throw BootstrapError(.badOption, text)
        }
        options.terminatedPodThreshold = self.terminatedPodGcThreshold
        guard self.certificateValiditySeconds >= 6 else {
            throw BootstrapError(.badOption, "--certificate-validity-seconds must be 6 or more")
        }
        options.certificateValidity = .seconds(self.certificateValiditySeconds)
        options.features = try self.features.gates()
        return options
    }
}
