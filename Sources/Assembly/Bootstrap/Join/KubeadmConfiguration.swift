internal import ArgumentParser
internal import Core
internal import Documents
internal import Linux

/// A phase of `kubeadm init` that `--skip-phases` can leave out.
enum InitPhase: String, CaseIterable, Sendable {
    case preflight
    case uploadCertificates = "upload-certs"
    case markControlPlane = "mark-control-plane"
    case bootstrapToken = "bootstrap-token"
    case dns = "addon/coredns"
    case proxy = "addon/kube-proxy"
    case showJoinCommand = "show-join-command"
}

/// kubeadm's configuration file (`kubeadm.k8s.io/v1beta4`, and v1beta3 where it is the same) as flags. Pure.
struct KubeadmConfiguration: Equatable {
    /// The command that reads the file.
    enum Command {
        case initialization, join
    }

    /// The pseudo-flag for the address that `martlet join` takes as its argument.
    static let joinEndpoint = "endpoint"

    /// The flags for the fields that apply; the elements of a list are separated by commas.
    private(set) var flags: [String: String] = [:]
    /// The other fields, as `Kind.path`.
    private(set) var ignored: [String] = []

    init(yaml: [UInt8], for command: Command) throws {
        let fields = command == .join ? Self.joinFields : Self.initFields
        var phases: [String] = []
        for document in try YAMLReader.documents(yaml) where document != .null {
            guard let kind = document["kind"]?.string, let version = document["apiVersion"]?.string else {
                throw BootstrapError(.badOption, "a document of the configuration has no kind or no apiVersion")
            }
            if version.hasPrefix("kubeadm."), !["kubeadm.k8s.io/v1beta4", "kubeadm.k8s.io/v1beta3"].contains(version) {
                throw BootstrapError(.badOption, "\(kind) is of \(version): use kubeadm.k8s.io/v1beta4")
            }
            for (path, value) in Self.leaves(of: document, at: kind)
            where path != "\(kind).kind" && path != "\(kind).apiVersion" {
                if command == .initialization, let phase = Self.addons[path] {
                    if value == "true" { phases.append(phase.rawValue) }
                } else if let flag = fields[path] {
                    // The kubelet's two addresses count before the API server's one.
                    if flag == "--node-ip", self.flags[flag]?.contains(",") == true { continue }
                    self.flags[flag] = value
                } else if command == .initialization, let flag = Self.serverFlag(path) {
                    self.flags[flag] = value
                } else {
                    self.ignored.append(path)
                }
            }
        }
        if let listed = self.flags["--skip-phases"] { phases.append(listed) }
        self.flags["--skip-phases"] = phases.isEmpty ? nil : phases.joined(separator: ",")
    }

    /// The fields with a value that is not empty.
    private static func leaves(of value: JSONValue, at path: String) -> [(path: String, value: String)] {
        switch value {
        case .null, .string(""), .array([]): []
        case .object(let object): object.members.flatMap { Self.leaves(of: $0.value, at: "\(path).\($0.key)") }
        case .array(let items) where items.allSatisfy { $0.string != nil }:
            [(path, items.compactMap(\.string).joined(separator: ","))]
        // A list of flags, such as `extraArgs`.
        case .array(let items) where items.allSatisfy { $0["name"]?.string != nil && $0["value"]?.string != nil }:
            items.map { ("\(path).\($0["name"]?.string ?? "")", $0["value"]?.string ?? "") }
        case .array(let items): items.enumerated().flatMap { Self.leaves(of: $1, at: "\(path)[\($0)]") }
        case .string(let text): [(path, text)]
        case .bool, .integer, .double: [(path, value.text)]
        }
    }

    /// The flag for one of `apiServer.extraArgs`, if `init` has it.
    private static func serverFlag(_ path: String) -> String? {
        let prefix = "ClusterConfiguration.apiServer.extraArgs."
        guard path.hasPrefix(prefix), case let flag = "--" + path.dropFirst(prefix.count) else { return nil }
        return ServerFlags.names.contains(flag) || flag == "--feature-gates" ? flag : nil
    }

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
        "InitConfiguration.nodeRegistration.kubeletExtraArgs.cloud-provider": "--cloud-provider",
        "InitConfiguration.nodeRegistration.kubeletExtraArgs.node-ip": "--node-ip",
        "InitConfiguration.nodeRegistration.ignorePreflightErrors": "--ignore-preflight-errors",
        "InitConfiguration.skipPhases": "--skip-phases",
        "ClusterConfiguration.controlPlaneEndpoint": "--control-plane-endpoint",
        "ClusterConfiguration.apiServer.certSANs": "--apiserver-cert-extra-sans",
        "ClusterConfiguration.networking.podSubnet": "--pod-cidr",
        "ClusterConfiguration.networking.serviceSubnet": "--service-cidr",
        "ClusterConfiguration.networking.dnsDomain": "--cluster-domain",
        "KubeletConfiguration.podPidsLimit": "--pod-max-pids",
        "KubeletConfiguration.seccompDefault": "--seccomp-default",
    ]

    private static let joinFields = [
        "JoinConfiguration.discovery.bootstrapToken.apiServerEndpoint": Self.joinEndpoint,
        "JoinConfiguration.discovery.bootstrapToken.token": "--token",
        "JoinConfiguration.discovery.bootstrapToken.caCertHashes": "--discovery-token-ca-cert-hash",
        "JoinConfiguration.controlPlane.certificateKey": "--certificate-key",
        "JoinConfiguration.controlPlane.localAPIEndpoint.advertiseAddress": "--node-ip",
        "JoinConfiguration.nodeRegistration.name": "--node-name",
        "JoinConfiguration.nodeRegistration.kubeletExtraArgs.cloud-provider": "--cloud-provider",
        "JoinConfiguration.nodeRegistration.kubeletExtraArgs.node-ip": "--node-ip",
        "JoinConfiguration.nodeRegistration.ignorePreflightErrors": "--ignore-preflight-errors",
    ]
}

/// The flags that `init` and `join` have from kubeadm.
struct KubeadmFlags: ParsableArguments {
    @Option(help: "A kubeadm configuration file. Flags count before it; fields that do not apply are named.")
    var config: String?
    @Flag(help: "Run the checks, print the node's flags, and change nothing.") var dryRun = false

    /// The file's fields as arguments, followed by those of the command line; nil without a file.
    func arguments(for command: KubeadmConfiguration.Command) throws -> [String]? {
        guard let path = self.config else { return nil }
        let file: KubeadmConfiguration
        do {
            file = try KubeadmConfiguration(yaml: Files.read(path), for: command)
        } catch {
            throw BootstrapError(.badOption, "--config \(path): \(error)")
        }
        for field in file.ignored { Console().line("Warning: \(path): \(field) is ignored") }
        var flags = file.flags
        var more = [flags.removeValue(forKey: KubeadmConfiguration.joinEndpoint)].compactMap(\.self)
        if command == .join, flags["--certificate-key"] != nil { more.append("--control-plane") }
        return more + SavedFlags.arguments(flags) + CommandLine.arguments.dropFirst(2)
    }

    /// Runs the preflight checks of a first start, and takes the directories.
    /// - Returns: false after a dry run.
    func begin(_ preflight: Preflight, console: Console) async throws -> Bool {
        var preflight = preflight
        try await preflight.addFirstStartChecks()
        guard self.dryRun else {
            try await preflight.checkAndClaim()
            return true
        }
        try await preflight.check()
        console.line("The checks pass. Nothing was changed; the node would run with:")
        for argument in SavedFlags.arguments(preflight.options.flags) { console.line("  \(argument)") }
        return false
    }
}
