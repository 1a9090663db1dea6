internal import APIServer
internal import ArgumentParser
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
            "--node-ip": self.isSecondNodeAddressFixed ? FamilyList.text(self.nodeAddresses) : self.nodeAddress,
            "--secure-port": "\(self.securePort)",
            "--store-port": "\(self.storePort)",
            "--store-peer-port": "\(self.storePeerPort)",
            "--ignore-preflight-errors": self.ignoredChecks.sorted().joined(separator: ","),
            "--kubelet-port": "\(self.kubeletPort)",
            "--dns-port": "\(self.dnsPort)",
            "--pod-cidr": FamilyList.text(self.podRanges),
            "--service-cidr": FamilyList.text(self.serviceRanges),
            "--cluster-domain": self.domain,
            "--seccomp-default": "\(self.seccompDefault)",
            "--scheduler-config": self.schedulerConfigPath,
            "--pod-max-pids": "\(self.podProcessesMax)",
            "--certificate-validity-seconds": "\(self.certificateValidity.components.seconds)",
            "--terminated-pod-gc-threshold": "\(self.terminatedPodThreshold)",
            "--feature-gates": features.joined(separator: ","),
        ]
        if self.endpoint != nil || self.localNodes != nil {
            flags["--control-plane-endpoint"] = self.endpoint?.description ?? ""
            flags["--network-backend"] = self.networkBackend.rawValue
            flags["--control-plane-vip"] = self.virtualIP?.description ?? ""
            flags["--apiserver-cert-extra-sans"] = self.extraServerNames.joined(separator: ",")
            flags["--skip-phases"] = self.skippedPhases.map(\.rawValue).sorted().joined(separator: ",")
        }
        if !self.hasLoadBalancers { flags["--load-balancers"] = "false" }
        flags["--load-balancer-pool"] = self.loadBalancerPool?.description
        if self.hasCloudProvider { flags["--cloud-provider"] = "external" }
        if !self.hasLocalVolumes { flags["--local-volumes"] = "false" }
        if !self.hasIngress { flags["--ingress"] = "false" }
        if self.ingressHTTPPort != 80 { flags["--ingress-http-port"] = "\(self.ingressHTTPPort)" }
        if self.ingressHTTPSPort != 443 { flags["--ingress-https-port"] = "\(self.ingressHTTPSPort)" }
        if !self.ingressNodes.isEverything { flags["--ingress-node-selector"] = self.ingressNodes.description }
        if self.installsSnapshotDefinitions { flags["--volume-snapshots"] = "true" }
        if self.hasAdminNetworkPolicy { flags["--admin-network-policy"] = "true" }
        if self.isWorker { flags["--worker"] = "true" }
        if self.hasStore { flags["--has-store"] = "true" }
        if self.isInKubeadmCluster { flags["--kubeadm-cluster"] = "true" }
        for more in [self.serverFlags, self.backupSchedule?.flags, self.localNodes?.flags] {
            flags.merge(more ?? [:]) { own, _ in own }
        }
        return flags
    }

    /// The flags that all nodes of a cluster have in common.
    static let clusterWideFlags: Set = [
        "--pod-cidr", "--service-cidr", "--cluster-domain", "--network-backend", "--feature-gates", "--skip-phases",
        "--local-volumes", "--volume-snapshots", "--admin-network-policy",
        "--ingress", "--ingress-http-port", "--ingress-https-port",
    ]

    /// The flags that all control planes have in common, beside `clusterWideFlags`.
    var controlPlaneFlags: [String: String] {
        var names = Set(self.serverFlags.keys).union([
            "--secure-port", "--control-plane-vip", "--apiserver-cert-extra-sans", "--terminated-pod-gc-threshold",
            "--load-balancers", "--load-balancer-pool", "--ingress-node-selector",
        ])
        // Without a load balancer or a virtual IP, each names itself.
        if self.endpoint != self.ownEndpoint { names.insert("--control-plane-endpoint") }
        return self.flags.filter { names.contains($0.key) }
    }

    /// The settings of the cluster rather than of this machine, without the address at which it is reached.
    var sharedFlags: [String: String] {
        let all = self.controlPlaneFlags.merging(self.flags.filter { Self.clusterWideFlags.contains($0.key) }) { $1 }
        return all.filter { !$0.key.hasPrefix("--control-plane-") }
    }

    /// The options to which these flags of `martlet up` lead.
    init(flags: [String: String]) throws {
        do {
            self = try UpCommand.parse(SavedFlags.arguments(flags)).options()
        } catch {
            throw BootstrapError(.badOption, UpCommand.message(for: error))
        }
    }

    /// The arguments that start a node whose flags are saved.
    var upArguments: [String] { ["up", "--data-dir", self.dataDirectory] }
}
