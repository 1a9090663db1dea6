package import APIServer
package import Core
package import KubernetesAPI

/// All that can be chosen about a cluster on one machine; with other directories and ports several fit on it.
package struct ClusterOptions: Hashable, Sendable {
    /// What must outlive a restart of the machine.
    package var dataDirectory = "/var/lib/martlet"
    /// What need not: sockets, sandboxes, the log.
    package var stateDirectory = "/run/martlet"
    /// Where the administrator's kubeconfig is written.
    package var kubeconfigPath = "/etc/martlet/admin.kubeconfig"
    /// Who stands in for registries: a directory as containerd's `certs.d`.
    package var registryConfigPath = "/etc/martlet/certs.d"
    /// The node's name; by default the machine's.
    package var nodeName: String
    /// The node's address.
    package var nodeAddress: String
    /// The API server's port.
    package var securePort = 6443
    /// The port, at 127.0.0.1, where the store speaks etcd's protocol.
    package var storePort = 2379
    /// The kubelet's port.
    package var kubeletPort = 10250
    /// The port where the cluster's DNS server listens; pods reach it through its service.
    package var dnsPort = 10053
    /// The addresses of pods.
    package var podRange: CIDR
    /// The addresses of services.
    package var serviceRange: CIDR
    /// The cluster's domain.
    package var domain = "cluster.local"
    /// Whether the runtime's system call filter (seccomp) applies to containers that name none.
    package var seccompDefault = true
    /// Processes and threads that one pod may have; -1 for any number.
    package var podProcessesMax: Int64 = 4096
    /// Terminated pods that may stay until somebody deletes them; 0 for any number. One node keeps the containers of
    /// all, so that it is less than Kubernetes' 12,500.
    package var terminatedPodThreshold = 1000
    /// Whether the store is to go on without what a damaged log has behind the damage.
    package var forcesNewCluster = false
    /// How long the certificates hold that are issued for the cluster's parts; renewed after two thirds of it.
    package var certificateValidity = Duration.seconds(365 * 86_400)
    /// What is switched on of what Kubernetes 1.32 leaves off.
    package var features = FeatureGates()
    /// The API server's admission plugins.
    package var admission = AdmissionOptions.cluster
    /// What is written down of requests to the API server; nil: nothing.
    package var audit: APIServer.AuditConfiguration?
    /// The flags that say so, as they were given, by name.
    package var serverFlags: [String: String] = [:]

    /// The usual choices for a node.
    package init(nodeName: String, nodeAddress: String, podRange: CIDR, serviceRange: CIDR) {
        self.nodeName = nodeName
        self.nodeAddress = nodeAddress
        self.podRange = podRange
        self.serviceRange = serviceRange
    }

    /// The node's part of the pods' addresses: the first /24.
    package var nodePodRange: CIDR {
        self.podRange.subnet(at: 0, prefixLength: max(24, self.podRange.prefixLength)) ?? self.podRange
    }

    /// The node's own address among those of its pods: the first of them.
    package var podGateway: String {
        self.nodePodRange.address(at: 1)?.description ?? ""
    }

    /// The address of the service `kubernetes`: the first of the range.
    package var apiServiceAddress: String {
        self.serviceRange.address(at: 1)?.description ?? ""
    }

    /// The address of the cluster's DNS service: the tenth of the range.
    package var dnsServiceAddress: String {
        self.serviceRange.address(at: 10)?.description ?? ""
    }

    /// What tells this cluster's traces in the kernel from those of others: empty for the usual directories.
    package var suffix: String {
        if self.stateDirectory == "/run/martlet" { return "" }
        // FNV-1a: stable across runs, unlike Swift's own hashes.
        let hash = self.stateDirectory.utf8.reduce(UInt32(2_166_136_261)) { ($0 ^ UInt32($1)) &* 16_777_619 }
        return "-" + String(hash, radix: 36)
    }

    /// The name of the nftables table.
    package var tableName: String { "martlet" + self.suffix }

    /// The name of the pods' bridge; interface names have 15 bytes at most.
    package var bridgeName: String { String(("martlet" + self.suffix).prefix(15)) }

    /// The control group above all pods.
    package var cgroupName: String { "martlet" + self.suffix }

    /// The control group of the cluster's own processes.
    package var systemCgroupName: String { self.cgroupName + "-system" }
}
