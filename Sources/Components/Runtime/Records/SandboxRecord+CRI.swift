extension SandboxRecord {
    var state: CRI.PodSandboxState { self.isReady ? .sandboxReady : .sandboxNotready }

    /// A sandbox as CRI reports it.
    var status: CRI.PodSandboxStatus {
        let config = self.config
        return CRI.PodSandboxStatus {
            $0.id = self.id
            $0.metadata = config.metadata
            $0.state = self.state
            $0.createdAt = self.createdAt
            $0.network = CRI.PodSandboxNetworkStatus {
                guard let addresses = self.network?.addresses, let first = addresses.first else { return }
                $0.ip = first
                $0.additionalIps = addresses.dropFirst().map { address in CRI.PodIP { $0.ip = address } }
            }
            $0.linux = CRI.LinuxPodSandboxStatus {
                $0.namespaces = CRI.Namespace { $0.options = self.namespaces }
            }
            $0.labels = config.labels
            $0.annotations = config.annotations
            $0.runtimeHandler = self.runtimeHandler
        }
    }

    /// A sandbox as CRI lists it.
    var summary: CRI.PodSandbox {
        let config = self.config
        return CRI.PodSandbox {
            $0.id = self.id
            $0.metadata = config.metadata
            $0.state = self.state
            $0.createdAt = self.createdAt
            $0.labels = config.labels
            $0.annotations = config.annotations
            $0.runtimeHandler = self.runtimeHandler
        }
    }
}
