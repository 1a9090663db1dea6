internal import Linux
internal import Runtime

/// The paths of a cluster's files.
package struct ClusterLayout: Hashable, Sendable {
    private let options: ClusterOptions

    /// The layout for the directories that `options` names.
    package init(_ options: ClusterOptions) {
        self.options = options
    }

    /// Keys and certificates.
    package var pki: String { "\(self.options.dataDirectory)/pki" }
    /// The store's EncryptionConfiguration, including the keys; readable by root only.
    package var encryption: String { "\(self.pki)/encryption.yaml" }
    /// The store's log and state.
    package var store: String { "\(self.options.dataDirectory)/store" }
    /// Images.
    package var images: String { "\(self.options.dataDirectory)/images" }
    /// Pods' volumes.
    package var kubelet: String { "\(self.options.dataDirectory)/kubelet" }
    /// The persistent volumes and snapshots of the local driver.
    var volumes: String { "\(self.options.dataDirectory)/volumes" }
    /// Manifests of static pods.
    package var manifests: String { "\(self.options.dataDirectory)/manifests" }
    /// The network configuration that CNI plugins read.
    package var networkConfiguration: String { "\(self.options.dataDirectory)/cni" }
    /// The one network in it.
    var networkList: String { "\(self.networkConfiguration)/10-martlet.conflist" }
    /// A worker's kubeconfig, which names its client certificate.
    var kubeletKubeconfig: String { "\(self.pki)/kubelet.conf" }
    /// The node's private key for an encrypted pod network.
    var wireGuardKey: String { "\(self.pki)/wireguard.key" }
    /// The API servers that a worker knew last.
    var apiServers: SavedLines { SavedLines(path: "\(self.options.dataDirectory)/api-servers") }
    /// The other members that a control plane's store knew last, each as its name and its client URL.
    var otherMembers: SavedLines { SavedLines(path: "\(self.options.dataDirectory)/store-members") }
    /// The program and the backup that an upgrade can go back to.
    var beforeUpgrade: String { "\(self.options.dataDirectory)/before-upgrade" }
    /// True if the machine holds a member of the store.
    var hasStore: Bool { Files.exists("\(self.store)/identity") }
    /// The CNI plugins' own state: the IP address allocations.
    package var networkState: String { "\(self.options.stateDirectory)/cni" }
    /// The runtime's socket.
    package var runtimeSocket: String { "\(self.options.stateDirectory)/runtime.sock" }
    /// The PID file, which the cluster's process holds locked.
    package var pidFile: String { "\(self.options.stateDirectory)/martlet.pid" }
    /// The log of a cluster in the background.
    package var logFile: String { "\(self.options.stateDirectory)/martlet.log" }
    /// The kernel's settings as they were before the cluster.
    package var kernelSettings: String { "\(self.options.stateDirectory)/kernel-settings" }
    /// The logs of pods.
    package var podLogs: String { "\(self.options.dataDirectory)/logs" }
    /// The API server's audit log.
    package var auditLog: String { "\(self.options.dataDirectory)/audit/audit.log" }

    /// The container runtime's configuration.
    var runtimeConfiguration: RuntimeConfiguration {
        RuntimeConfiguration(
            address: self.runtimeSocket,
            root: self.options.dataDirectory,
            state: self.options.stateDirectory,
            cniConfDir: self.options.hasExternalNetwork ? "/etc/cni/net.d" : self.networkConfiguration,
            cgroupParent: "/" + self.options.cgroupName,
            registryConfigPath: self.options.registryConfigPath
        )
    }
}
