internal import APIServer
internal import Core
internal import Identity
internal import KubernetesAPI
internal import Proxy

extension ClusterOptions {
    /// The flags of `martlet up` that lead to these options, by name.
    package var flags: [String: String] {
        let features = Feature.allCases.filter { self.features.has($0) }.map { "\($0.rawValue)=true" }
        var flags = [
            "--data-dir": self.dataDirectory,
            "--state-dir": self.stateDirectory,
            "--kubeconfig": self.kubeconfigPath,
            "--registry-config-path": self.registryConfigPath,
            "--node-name": self.nodeName,
            "--node-ip": self.nodeAddress,
            "--secure-port": "\(self.securePort)",
            "--store-port": "\(self.storePort)",
            "--kubelet-port": "\(self.kubeletPort)",
            "--dns-port": "\(self.dnsPort)",
            "--pod-cidr": self.podRange.description,
            "--service-cidr": self.serviceRange.description,
            "--cluster-domain": self.domain,
            "--seccomp-default": "\(self.seccompDefault)",
            "--pod-max-pids": "\(self.podProcessesMax)",
            "--certificate-validity-seconds": "\(self.certificateValidity.components.seconds)",
            "--terminated-pod-gc-threshold": "\(self.terminatedPodThreshold)",
            "--feature-gates": features.joined(separator: ","),
        ]
        if let endpoint = self.endpoint {
            flags["--control-plane-endpoint"] = endpoint.description
            flags["--network-backend"] = self.networkBackend.rawValue
        }
        if self.isWorker { flags["--worker"] = "true" }
        return flags.merging(self.serverFlags) { own, _ in own }
    }

    /// The arguments that start a node whose flags are saved.
    var upArguments: [String] { ["up", "--data-dir", self.dataDirectory] }
}
