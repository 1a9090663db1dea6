internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import NodeConfiguration
internal import Proxy
internal import Settings

/// The settings of a kubeadm or k3s cluster, translated to Martlet's. It does no I/O.
///
/// Later sources override earlier ones: the API server's certificate, the distribution's configuration, the flags of
/// the components, and the ranges that the allocators have stored.
struct FormerSettings {
    private static let serviceName = "kubernetes.default.svc"

    /// The settings for the new control plane.
    private(set) var settings = NodeDocument()
    /// The flags that have no counterpart, each after the name of its program. Their values may be secret.
    private(set) var dropped: [String] = []
    /// The address of the former API server.
    private(set) var address: String?
    /// The path of the EncryptionConfiguration on the former machine.
    private(set) var encryptionPath: String?
    /// True if the user has written all flags, so that none is the distribution's boilerplate.
    private var isExhaustive = false

    /// - Parameters:
    ///   - serverNames: the names and addresses in the API server's certificate.
    ///   - ranges: `StoreInventory.ranges`.
    init(
        _ cluster: FormerCluster,
        of distribution: KubernetesDistribution,
        serverNames: [String],
        ranges: [String: String]
    )
        throws
    {
        let domains = serverNames.filter { $0.hasPrefix(Self.serviceName + ".") }
        self.settings[\.networking.$dnsDomain] = domains.first.map { String($0.dropFirst(Self.serviceName.count + 1)) }
        switch distribution {
        case .kubeadm: try self.readKubeadm(cluster)
        case .k3s: try self.readK3s(cluster.k3sArguments)
        }
        let services = ["serviceips", "secondaryserviceips"].compactMap { ranges[$0]?.nonEmpty }
        if !services.isEmpty { try self.set(\.networking.$serviceCIDRs, to: services.joined(separator: ",")) }
        if let ports = ranges["servicenodeports"]?.nonEmpty { try self.set(\.apiServer.$nodePortRange, to: ports) }
        let usual = NodeSettings.defaults
        if self.settings[\.apiServer.$nodePortRange]?.ports == usual.apiServer.nodePortRange.ports {
            self.settings[\.apiServer.$nodePortRange] = nil
        }
        let service = "\(Self.serviceName).\(self.settings[\.networking.$dnsDomain] ?? usual.networking.dnsDomain)"
        if self.settings[\.apiServer.authentication.$serviceAccountIssuers] == nil {
            self.settings[\.apiServer.authentication.$serviceAccountIssuers] = ["https://\(service)"]
        }
        if distribution == .k3s, self.settings[\.apiServer.authentication.$audiences] == nil {
            self.settings[\.apiServer.authentication.$audiences] = ["https://\(service)", "k3s"]
        }
        try self.addServerNames(serverNames.filter { $0 != service && !cluster.nodeNames.contains($0) })
        // The cluster's own ingress controller may need the ports of the built-in one.
        if cluster.hasIngressClass { self.settings[\.ingress.$enabled] = false }
    }

    /// Translates the flags of a k3s server alone. Every flag that yields no setting is among the dropped ones.
    init(k3s arguments: [FormerCluster.Argument]) throws {
        self.isExhaustive = true
        try self.readK3s(arguments)
        if self.address != nil { self.drop("advertise-address", of: "kube-apiserver") }
        if self.encryptionPath != nil { self.drop("encryption-provider-config", of: "kube-apiserver") }
    }

    /// Keeps the names that the user has added to the certificate. Those of nodes must not be among them, because no
    /// worker may have a name of the API server.
    private mutating func addServerNames(_ names: [String]) throws {
        let ranges = self.settings[\.networking.$serviceCIDRs] ?? []
        let usual = ["kubernetes", "kubernetes.default", Self.serviceName, "localhost", "127.0.0.1", "::1"]
        let known = usual + ranges.compactMap { $0.address(at: 1)?.description }
        for name in names where !known.contains(name) && name != self.address {
            try self.set(\.apiServer.$extraSANs, to: name)
        }
    }

    private mutating func readKubeadm(_ cluster: FormerCluster) throws {
        let fields = ["podSubnet": "--pod-cidr", "serviceSubnet": "--service-cidr", "dnsDomain": "--cluster-domain"]
        for (field, flag) in fields {
            if let value = cluster.kubeadm["networking"]?[field]?.string?.nonEmpty {
                try self.settings.add(flag: flag, text: value)
            }
        }
        for (name, section) in FormerCluster.components {
            for argument in cluster.arguments(of: name, section: section) { try self.read(argument, of: name) }
        }
        // An endpoint that is only the former machine's address follows this machine's.
        if let endpoint = cluster.kubeadm["controlPlaneEndpoint"]?.string.flatMap(ControlPlaneEndpoint.init(argument:)),
            endpoint.host != self.address
        {
            self.settings[\.controlPlane.$endpoint] = endpoint
        }
        if cluster.networkProvider != nil { self.settings[\.networking.$backend] = .external }
        if cluster.hasKubeProxy { self.settings[\.$skipPhases] = [.proxy] }
    }

    private mutating func readK3s(_ arguments: [FormerCluster.Argument]) throws {
        let ranges = [
            ("cluster-cidr", "--pod-cidr", "10.42.0.0/16"), ("service-cidr", "--service-cidr", "10.43.0.0/16"),
        ]
        for (name, flag, usual) in ranges {
            let given = arguments.filter { $0.name == name }.map(\.value)
            try self.settings.add(flag: flag, text: given.isEmpty ? usual : given.joined(separator: ","))
        }
        for argument in arguments {
            switch (argument.name, argument.value) {
            case ("flannel-backend", "none"): self.settings[\.networking.$backend] = .external
            case ("flannel-backend", "wireguard-native"): self.settings[\.networking.$backend] = .wireguard
            case ("disable-kube-proxy", "true"): self.settings[\.$skipPhases] = [.proxy]
            case ("cluster-cidr", _), ("service-cidr", _): continue
            case ("disable", let list):
                if list.split(separator: ",").contains("servicelb") { self.settings[\.loadBalancers.$enabled] = false }
            case (let name, let value) where name.hasSuffix("-arg"):
                for inner in FormerCluster.arguments(in: ["--" + value]) {
                    try self.read(inner, of: String(name.dropLast("-arg".count)))
                }
            case (let name, let value):
                if let flag = Self.k3sFlags[name] {
                    try self.settings.add(flag: flag, text: value)
                } else if self.isExhaustive || !Self.k3sOwn.contains(where: name.hasPrefix) {
                    self.drop(name, of: "k3s")
                }
            }
        }
    }

    private mutating func read(_ argument: FormerCluster.Argument, of program: String) throws {
        let name = argument.name
        let value = argument.value
        switch (program, name) {
        case ("kube-apiserver", "advertise-address"): self.address = value
        case ("kube-apiserver", "encryption-provider-config"): self.encryptionPath = value
        case ("kube-scheduler", "config"): try self.set(\.scheduler.$configFile, to: value)
        case ("kube-apiserver", "runtime-config"):
            var gates = FeatureGates()
            var kept = [String]()
            for version in value.split(separator: ",").map(String.init) {
                let isKnown = (try? gates.apply(runtimeConfig: version)) != nil
                if isKnown { kept.append(version) } else { self.drop("\(name) \(version)", of: program) }
            }
            if !kept.isEmpty { try self.set(\.apiServer.$runtimeConfig, to: kept.joined(separator: ",")) }
        case (_, "feature-gates"):
            for gate in value.split(separator: ",").map(String.init) {
                guard (try? FeatureGates(parsing: gate))?.withoutEffect.isEmpty == true else {
                    self.drop("feature-gates \(gate)", of: program)
                    continue
                }
                try self.set(\.$featureGates, to: gate)
            }
        default:
            guard !Self.isBoilerplate(argument) else {
                if self.isExhaustive { self.drop(name, of: program) }
                return
            }
            do {
                try self.settings.add(flag: "--\(program)-arg=\(name)", text: value)
            } catch {
                self.drop(name, of: program)
            }
        }
    }

    private mutating func set<Value>(_ path: KeyPath<NodeSettings, Setting<Value>>, to text: String) throws {
        try self.settings.add(flag: NodeSettings.descriptor(path).flag, text: text)
    }

    private mutating func drop(_ name: String, of program: String) {
        let text = "\(program) --\(name)"
        if !self.dropped.contains(text) { self.dropped.append(text) }
    }

    /// True for a flag with which kubeadm connects its components, which Martlet does in its own way.
    private static func isBoilerplate(_ argument: FormerCluster.Argument) -> Bool {
        let file = argument.value.split(separator: "/").last.map(String.init) ?? ""
        let isUsualFile = argument.value.hasPrefix("/") && Self.kubeadmFiles.contains { file.hasPrefix($0 + ".") }
        // The user's own settings may name such a file too, as `--oidc-ca-file` often does.
        let isSetting =
            NodeSettings.schema.setting(flag: NodeSettings.Component.apiServer.flag(argument.name))?.passedBy != nil
        return isUsualFile && !isSetting || Self.kubeadmFlags.contains(where: argument.name.hasPrefix)
            || argument.name == "v" || argument == .init(name: "controllers", value: "*,bootstrapsigner,tokencleaner")
    }

    private static let kubeadmFiles = [
        "ca", "sa", "apiserver", "apiserver-kubelet-client", "front-proxy-ca", "front-proxy-client",
        "controller-manager", "scheduler",
    ]

    /// The prefixes of the names of kubeadm's other usual flags.
    private static let kubeadmFlags = [
        "etcd-", "requestheader-", "bind-address", "cluster-name", "leader-elect", "kubelet-preferred-address-types",
    ]

    private static let k3sFlags = [
        "cluster-domain": "--cluster-domain",
        "https-listen-port": "--secure-port", "tls-san": "--apiserver-cert-extra-sans",
        "service-node-port-range": NodeSettings.descriptor(\.apiServer.$nodePortRange).flag,
    ]

    /// The prefixes of k3s' flags that only concern its own processes and files, or whose effect is in the objects.
    private static let k3sOwn = [
        "cluster-init", "server", "token", "agent-token", "data-dir", "write-kubeconfig", "secrets-encryption",
        "flannel-backend", "node-name", "node-label", "node-taint", "debug",
    ]
}
