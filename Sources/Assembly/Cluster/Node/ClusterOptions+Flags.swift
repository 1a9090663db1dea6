internal import APIServer
internal import ArgumentParser
internal import Core
internal import Identity
internal import KubernetesAPI
internal import Proxy
internal import Runtime

extension ClusterOptions {
    /// The flags that produce these options, by name. Values that have several spellings are normalized.
    package var flags: [String: String] {
        let always = [
            "--role": self.role.rawValue,
            "--data-dir": self.dataDirectory,
            "--state-dir": self.stateDirectory,
            "--kubeconfig": self.kubeconfigPath,
            "--registry-config-path": self.registryConfigPath,
            "--node-name": self.nodeName,
            "--node-ip": self.isSecondNodeAddressFixed ? FamilyList.text(self.nodeAddresses) : self.nodeAddress,
            "--secure-port": "\(self.securePort)",
            "--store-port": "\(self.storePort)",
            "--store-peer-port": "\(self.storePeerPort)",
            "--ignore-preflight-errors": self.ignoredChecks.sorted().joined(separator: ","),
            "--kubelet-port": "\(self.kubeletPort)",
            "--pod-cidr": FamilyList.text(self.podRanges),
            "--service-cidr": FamilyList.text(self.serviceRanges),
            "--cluster-domain": self.domain,
            "--seccomp-default": "\(self.seccompDefault)",
            "--scheduler-config": self.schedulerConfigPath,
            "--pod-max-pids": "\(self.podProcessesMax)",
            "--certificate-validity-seconds": "\(self.certificateValidity.components.seconds)",
            "--terminated-pod-gc-threshold": "\(self.terminatedPodThreshold)",
            "--feature-gates": self.features.description,
            "--control-plane-endpoint": self.endpoint?.description ?? "",
            "--network-backend": self.networkBackend.rawValue,
            "--control-plane-vip": self.virtualIP?.description ?? "",
            "--apiserver-cert-extra-sans": self.extraServerNames.joined(separator: ","),
            "--skip-phases": self.skippedPhases.map(\.rawValue).sorted().joined(separator: ","),
        ]
        var flags = self.givenFlags.merging(always) { $1 }
        for (flag, value) in self.addOns.all.flatMap(\.flags) { flags[flag] = value }
        flags["--cloud-provider"] = self.hasCloudProvider ? "external" : nil
        flags["--admin-network-policy"] = self.hasAdminNetworkPolicy ? "true" : nil
        flags["--drop-root"] = self.dropsRoot ? nil : "false"
        flags["--image-sharing"] = self.imageSharing == .strict ? nil : self.imageSharing.rawValue
        flags["--has-store"] = self.hasStore ? "true" : nil
        flags["--kubeadm-cluster"] = self.isInKubeadmCluster ? "true" : nil
        for flag in LocalCluster.Shape.flagNames { flags[flag] = self.localNodes?.flags[flag] }
        return flags
    }

    /// The flags that all nodes of a cluster have in common.
    static let clusterWideFlags = Set(Setting.all.filter { $0.scope == .cluster }.map(\.flag))

    /// The flags that all control planes have in common, beside `clusterWideFlags`.
    var controlPlaneFlags: [String: String] {
        var flags = self.flags.filter { Setting.scope(of: $0.key) == .allControlPlanes || $0.key == "--secure-port" }
        // Without a load balancer or a virtual IP, each control plane uses its own address as the endpoint.
        if self.endpoint == self.ownEndpoint { flags["--control-plane-endpoint"] = nil }
        return flags.filter { Setting.isSet($0.key, to: $0.value) }
    }

    /// The settings of the cluster rather than of this machine, without the address at which it is reached.
    var sharedFlags: [String: String] {
        let all = self.controlPlaneFlags.merging(self.flags.filter { Self.clusterWideFlags.contains($0.key) }) { $1 }
        return all.filter { !$0.key.hasPrefix("--control-plane-") }
    }

    /// The arguments that start a node whose flags are saved.
    var upArguments: [String] { ["up", "--data-dir", self.dataDirectory] }

    /// The same arguments, with the `--verbose` flags of another command line.
    func upArguments(asVerboseAs arguments: [String]) -> [String] {
        self.upArguments + arguments.filter { $0 == "--verbose" || $0.hasPrefix("-v") }
    }
}
