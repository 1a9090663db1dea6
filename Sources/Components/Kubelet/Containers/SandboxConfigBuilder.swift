internal import KubernetesAPI
internal import Linux

/// Builds the CRI configuration of a pod's sandbox. Pure.
struct SandboxConfigBuilder {
    let pod: CoreV1.Pod
    let configuration: Kubelet.Configuration
    let hostResolver: ResolverConfiguration
    /// The pod's user namespace; nil for the host's.
    var users: CRI.UserNamespace?

    func build(attempt: UInt32) -> CRI.PodSandboxConfig {
        let metadata = self.pod.metadata
        let spec = self.pod.spec
        var config = CRI.PodSandboxConfig()
        config.metadata.name = metadata.name
        config.metadata.namespace = metadata.namespace
        config.metadata.uid = metadata.uid
        config.metadata.attempt = attempt
        // In the host's network, the runtime uses the host's name, which need not be the Node's.
        if !spec.hostNetwork { config.hostname = self.kernelHostname }
        config.logDirectory = PodPaths(self.configuration, metadata).logs
        config.dnsConfig = self.resolver.cri
        if !spec.hostNetwork { config.portMappings = Self.ports(spec) }
        config.labels = metadata.labels.merging(Self.identity(metadata)) { _, own in own }
        config.annotations = metadata.annotations
        config.linux.cgroupParent = self.cgroupParent
        config.linux.securityContext = SecurityProfiles.sandbox(spec)
        if let users { config.linux.securityContext.namespaceOptions.usernsOptions = users }
        for sysctl in spec.securityContext?.sysctls ?? [] {
            config.linux.sysctls[NamespacePin.Parameter.dotted(sysctl.name)] = sysctl.value
        }
        return config
    }

    var resolver: ResolverConfiguration {
        ResolverConfiguration.make(
            for: self.pod,
            clusterDNS: self.configuration.clusterDNS,
            clusterDomain: self.configuration.clusterDomain,
            host: self.hostResolver
        )
    }

    /// The labels by which the pod's sandboxes and containers are found.
    static func identity(_ metadata: MetaV1.ObjectMeta) -> [String: String] {
        [
            KubernetesLabel.podName: metadata.name,
            KubernetesLabel.podNamespace: metadata.namespace,
            KubernetesLabel.podUID: metadata.uid,
        ]
    }

    /// The name that `uname` reports in a pod with its own network.
    private var kernelHostname: String {
        let name = Self.hostname(of: self.pod)
        guard self.pod.spec.setHostnameAsFQDN == true else { return name }
        return Self.domain(of: self.pod, in: self.configuration.clusterDomain).map { "\(name).\($0)" } ?? name
    }

    /// - Throws: if `setHostnameAsFQDN` makes the host name too long for the kernel.
    func checkHostname() throws(OperationError) {
        let name = self.kernelHostname
        guard name.utf8.count > 64, !self.pod.spec.hostNetwork else { return }
        throw OperationError(
            "failed to construct FQDN from pod hostname and cluster domain, FQDN \(name) is too long "
                + "(64 characters is the max, \(name.utf8.count) characters requested)"
        )
    }

    /// Returns the domain of the pod's host name; nil without a subdomain, and for a name that is overridden.
    static func domain(of pod: CoreV1.Pod, in clusterDomain: String) -> String? {
        guard !pod.spec.subdomain.isEmpty, pod.spec.hostnameOverride == nil else { return nil }
        return "\(pod.spec.subdomain).\(pod.metadata.namespace).svc.\(clusterDomain)"
    }

    /// Returns `hostnameOverride` (KEP-4762), `hostname` or the pod's name, truncated to a valid host name.
    static func hostname(of pod: CoreV1.Pod) -> String {
        let spec = pod.spec
        var name = (spec.hostnameOverride ?? (spec.hostname.isEmpty ? pod.metadata.name : spec.hostname)).prefix(63)
        while let last = name.last, last == "-" || last == "." { name.removeLast() }
        return String(name)
    }

    private static func ports(_ spec: CoreV1.PodSpec) -> [CRI.PortMapping] {
        spec.containers.flatMap(\.ports).filter { $0.hostPort > 0 }.map { port in
            CRI.PortMapping {
                $0.containerPort = port.containerPort
                $0.hostPort = port.hostPort
                $0.hostIp = port.hostIP
                switch port.protocol {
                case .udp: $0.protocol = .udp
                case .sctp: $0.protocol = .sctp
                default: $0.protocol = .tcp
                }
            }
        }
    }

    private var cgroupParent: String {
        guard self.configuration.groupsPods else {
            let root = CgroupName(path: self.configuration.cgroupRoot)
            return root.words.isEmpty ? "" : root.path(self.configuration.cgroupDriver)
        }
        return CgroupName.pod(self.pod, self.configuration).path(self.configuration.cgroupDriver)
    }
}
