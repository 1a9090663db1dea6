internal import Core
internal import Documents
internal import KubernetesAPI
internal import Linux
internal import Reporting
internal import Settings

/// kubeadm's configuration file, translated to settings. It reads `kubeadm.k8s.io/v1beta4`, and v1beta3 where that is
/// the same. Only `read` does I/O.
package struct KubeadmConfiguration {
    /// The command that reads the file.
    package enum Command {
        case initialization, join
    }

    /// The pseudo-flag for the address that `martlet join` takes as its argument.
    private static let joinEndpoint = "endpoint"

    /// The settings for the fields that apply.
    package private(set) var settings = NodeDocument()
    /// The arguments of the command itself, such as its token.
    package private(set) var arguments: [String] = []
    /// The fields that are ignored because that is harmless, as `Kind.path`.
    private(set) var ignored: [String] = []
    /// One line for each field that cannot be honoured, and may concern storage or security.
    private(set) var refused: [String] = []
    private let command: Command

    package init(yaml: [UInt8], for command: Command, path file: String = "/kubeadm.yaml") throws {
        self.command = command
        var phases: Set<InitPhase> = []
        for document in try YAMLReader.documents(yaml) where document != .null {
            guard let kind = document["kind"]?.string, let version = document["apiVersion"]?.string else {
                throw BootstrapError(.badOption, "a document of the configuration has no kind or no apiVersion")
            }
            if version.hasPrefix("kubeadm."), !["kubeadm.k8s.io/v1beta4", "kubeadm.k8s.io/v1beta3"].contains(version) {
                throw BootstrapError(.badOption, "\(kind) is of \(version): use kubeadm.k8s.io/v1beta4")
            }
            guard kind == "KubeletConfiguration" || (kind == "JoinConfiguration") == (command == .join) else {
                self.ignored.append(kind)
                continue
            }
            if kind == "JoinConfiguration", document["controlPlane"]?.object != nil {
                self.arguments.append("--control-plane")
            }
            guard kind != "KubeletConfiguration" else {
                self.readKubelet(document, from: file)
                continue
            }
            for (path, value) in try Self.leaves(of: document, at: kind)
            where path != "\(kind).kind" && path != "\(kind).apiVersion" {
                if let phase = Self.addons[path] {
                    if value == "true" { phases.insert(phase) }
                } else {
                    try self.read(value, at: path)
                }
            }
        }
        if !phases.isEmpty { self.settings[\.$skipPhases] = phases.union(self.settings[\.$skipPhases] ?? []) }
    }

    private mutating func read(_ value: String, at path: String) throws {
        if let flag = (self.command == .join ? Self.joinFields : Self.initFields)[path] {
            return try self.set(flag, to: value)
        }
        if path == "ClusterConfiguration.certificateValidityPeriod", let nanoseconds = DurationText.decode(value) {
            return try self.set("--certificate-validity-seconds", to: "\(nanoseconds / 1_000_000_000)")
        }
        let field = String(path.drop { $0 != "." }.dropFirst())
        guard let (prefix, component) = Self.extraArguments.first(where: { field.hasPrefix($0.key) }) else {
            let isOfProxy = path.hasPrefix("KubeProxyConfiguration.")
            // Only the first token is made, and always with kubeadm's usual rights.
            let isOfToken = field.hasPrefix("bootstrapTokens[") && !field.hasPrefix("bootstrapTokens[0]")
            let isHarmless =
                Self.harmless.contains { field.hasPrefix($0) } || Self.defaults[field] == value || isOfProxy
                || isOfToken
                || field.hasPrefix("scheduler.extraArgs.") && !Self.isSensitive(field)
            return self.leaveOut(path, isHarmless: isHarmless)
        }
        let name = String(field.dropFirst(prefix.count))
        do {
            try self.set(component.flag(name), to: value)
        } catch {
            // Nearly all API server flags affect access control or storage, so they are not safe to ignore.
            let isHarmless = name == "v" || component != .apiServer && !Self.isSensitive(name)
            isHarmless ? self.ignored.append(path) : self.refused.append("\(path): \(name) \(error.reason)")
        }
    }

    private mutating func readKubelet(_ document: JSONValue, from file: String) {
        var object = document.object ?? JSONObject()
        // kubeadm fills in the path of its own CA here, and Martlet's CA replaces that.
        if var authentication = object["authentication"]?.object,
            authentication["x509"]?["clientCAFile"] == "/etc/kubernetes/pki/ca.crt"
        {
            authentication["x509"] = nil
            object["authentication"] = .object(authentication)
        }
        var kubelet = NodeDocument()
        kubelet.read(object, from: NodeDocument.Source(path: file, directory: Files.parent(file), section: "kubelet"))
        for (key, value, _) in kubelet.unknown {
            let field = String(key.trimmingPrefix("kubelet."))
            // A false `enable…` field turns something off for security, so it must not count as unset.
            let isUnset = value.isZeroValue && !field.hasPrefix("enable")
            if !isUnset { self.leaveOut("KubeletConfiguration.\(field)", isHarmless: !Self.isSensitive(field)) }
        }
        self.settings.otherProblems.add(kubelet.otherProblems)
        for (setting, entry) in kubelet.entries where !entry.value.isNull {
            self.settings.add(entry.value, to: setting, origin: entry.origin)
        }
    }

    private mutating func set(_ flag: String, to value: String) throws(InvalidSetting) {
        if flag == Self.joinEndpoint { return self.arguments.append(value) }
        guard !Self.commandFlags.contains(flag) else { return self.arguments.append("\(flag)=\(value)") }
        let addresses = self.settings[\.node.$ips]
        try self.settings.add(flag: flag, text: value)
        // The kubelet's two addresses take precedence over the API server's single address.
        if addresses?.count == 2 { self.settings[\.node.$ips] = addresses }
    }

    private mutating func leaveOut(_ path: String, isHarmless: Bool) {
        isHarmless ? self.ignored.append(path) : self.refused.append("\(path) is not supported")
    }

    /// Returns the non-empty leaf fields of a value, with their paths.
    private static func leaves(of value: JSONValue, at path: String) throws -> [(path: String, value: String)] {
        switch value {
        case .null, .string(""), .array([]): []
        case .object(let object): try object.members.flatMap { try Self.leaves(of: $0.value, at: "\(path).\($0.key)") }
        case .array where path.hasSuffix(".taints"): [(path, [CoreV1.Taint].form.text(of: value))]
        // The components run on the host, so a volume that is mounted at its host path needs no translation.
        case .array(let items)
        where path.hasSuffix(".extraVolumes") && items.allSatisfy { $0["hostPath"] == $0["mountPath"] }: []
        case .array(let items) where items.allSatisfy { $0.string != nil }:
            [(path, items.compactMap(\.string).joined(separator: ","))]
        // A list of flags, such as `extraArgs`.
        case .array(let items) where items.allSatisfy { $0["name"]?.string != nil && $0["value"]?.string != nil }:
            items.map { ("\(path).\($0["name"]?.string ?? "")", $0["value"]?.string ?? "") }
        case .array(let items): try items.enumerated().flatMap { try Self.leaves(of: $1, at: "\(path)[\($0)]") }
        case .string(let text): [(path, text)]
        case .bool, .integer, .double: [(path, value.text)]
        }
    }

    /// True if the name of a field or flag suggests that it concerns storage or security.
    private static func isSensitive(_ name: String) -> Bool {
        let words = [
            "tls", "cert", "auth", "token", "key", "ca-file", "sign", "credential", "sysctl", "protect", "debug",
            "readonly", "read-only", "handler", "query", "seccomp", "kubeconfig", "config", "root", "-dir", "storage",
            "controllers", "manifest", "staticpod", "detach",
        ]
        return words.contains(where: name.lowercased().contains)
    }

    private static let extraArguments: [String: NodeSettings.Component] = [
        "apiServer.extraArgs.": .apiServer, "controllerManager.extraArgs.": .controllerManager,
        "nodeRegistration.kubeletExtraArgs.": .kubelet,
    ]

    /// The prefixes of fields that are safe to ignore: they concern kubeadm's own images, pods, timeouts and checks.
    private static let harmless = [
        "kubernetesVersion", "imageRepository", "clusterName", "timeouts.", "dns.image", "etcd.local.image",
        "apiServer.timeoutForControlPlane", "nodeRegistration.imagePull", "bootstrapTokens[0].description",
        "etcd.external.httpEndpoints", "featureGates.NodeLocalCRISocket", "discovery.timeout",
        "discovery.tlsBootstrapToken", "discovery.bootstrapToken.unsafeSkipCAVerification",
    ]

    /// The defaults that kubeadm fills in by itself. A field with such a value was not chosen by the user.
    private static let defaults = [
        "certificatesDir": "/etc/kubernetes/pki", "caCertPath": "/etc/kubernetes/pki/ca.crt",
        "etcd.local.dataDir": "/var/lib/etcd", "encryptionAlgorithm": "RSA-2048",
        "caCertificateValidityPeriod": "87600h0m0s", "bootstrapTokens[0].usages": "signing,authentication",
        "bootstrapTokens[0].groups": "system:bootstrappers:kubeadm:default-node-token",
    ]

    private static let commandFlags = ["--token", "--token-ttl", "--certificate-key", "--discovery-token-ca-cert-hash"]

    private static let addons: [String: InitPhase] = [
        "ClusterConfiguration.dns.disabled": .dns, "ClusterConfiguration.proxy.disabled": .proxy,
    ]

    private static let initFields = [
        "InitConfiguration.bootstrapTokens[0].token": "--token",
        "InitConfiguration.bootstrapTokens[0].ttl": "--token-ttl",
        "InitConfiguration.certificateKey": "--certificate-key",
        "InitConfiguration.localAPIEndpoint.advertiseAddress": "--node-ip",
        "InitConfiguration.localAPIEndpoint.bindPort": "--secure-port",
        "InitConfiguration.nodeRegistration.name": "--node-name",
        "InitConfiguration.nodeRegistration.taints": "--node-taints",
        "InitConfiguration.nodeRegistration.criSocket": "--container-runtime-endpoint",
        "InitConfiguration.nodeRegistration.ignorePreflightErrors": "--ignore-preflight-errors",
        "InitConfiguration.skipPhases": "--skip-phases",
        "ClusterConfiguration.controlPlaneEndpoint": "--control-plane-endpoint",
        "ClusterConfiguration.apiServer.certSANs": "--apiserver-cert-extra-sans",
        "ClusterConfiguration.networking.podSubnet": "--pod-cidr",
        "ClusterConfiguration.networking.serviceSubnet": "--service-cidr",
        "ClusterConfiguration.networking.dnsDomain": "--cluster-domain",
        "ClusterConfiguration.etcd.external.endpoints": "--etcd-servers",
        "ClusterConfiguration.etcd.external.caFile": "--etcd-cafile",
        "ClusterConfiguration.etcd.external.certFile": "--etcd-certfile",
        "ClusterConfiguration.etcd.external.keyFile": "--etcd-keyfile",
        "ClusterConfiguration.etcd.local.extraArgs.quota-backend-bytes": "--quota-backend-bytes",
        "ClusterConfiguration.etcd.local.extraArgs.heartbeat-interval": "--heartbeat-interval",
        "ClusterConfiguration.etcd.local.extraArgs.election-timeout": "--election-timeout",
        "ClusterConfiguration.scheduler.extraArgs.config": "--scheduler-config",
        "ClusterConfiguration.scheduler.extraArgs.feature-gates": "--feature-gates",
        "KubeProxyConfiguration.nodePortAddresses": "--nodeport-addresses",
    ]

    private static let joinFields = [
        "JoinConfiguration.discovery.bootstrapToken.apiServerEndpoint": Self.joinEndpoint,
        "JoinConfiguration.discovery.bootstrapToken.token": "--token",
        "JoinConfiguration.discovery.bootstrapToken.caCertHashes": "--discovery-token-ca-cert-hash",
        "JoinConfiguration.controlPlane.certificateKey": "--certificate-key",
        "JoinConfiguration.controlPlane.localAPIEndpoint.advertiseAddress": "--node-ip",
        "JoinConfiguration.nodeRegistration.name": "--node-name",
        "JoinConfiguration.controlPlane.localAPIEndpoint.bindPort": "--secure-port",
        "JoinConfiguration.nodeRegistration.taints": "--node-taints",
        "JoinConfiguration.nodeRegistration.criSocket": "--container-runtime-endpoint",
        "JoinConfiguration.nodeRegistration.ignorePreflightErrors": "--ignore-preflight-errors",
    ]
}

extension KubeadmConfiguration {
    /// Reads a file, and warns of the fields that are ignored. Returns nil if it is not one of kubeadm's.
    /// - Throws: `BootstrapError` if it cannot be read, or has fields that cannot be honoured.
    package static func read(_ path: String, for command: Command) throws -> KubeadmConfiguration? {
        let file: KubeadmConfiguration
        do {
            let yaml = try Files.read(path)
            let versions = try YAMLReader.documents(yaml).map { $0["apiVersion"]?.string ?? "" }
            guard versions.contains(where: { $0.contains(".k8s.io/") }) else { return nil }
            file = try KubeadmConfiguration(yaml: yaml, for: command, path: path)
        } catch {
            throw BootstrapError(.badOption, "--config \(path): \(error)")
        }
        guard file.refused.isEmpty else {
            let lines = file.refused.map { "\n  - \($0)" }.joined()
            throw BootstrapError(.badOption, "\(path) has settings that cannot be honoured; remove them:\(lines)")
        }
        for field in file.ignored { Console().warning("\(path): \(field) is ignored") }
        return file
    }
}
