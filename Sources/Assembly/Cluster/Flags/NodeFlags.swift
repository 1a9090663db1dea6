internal import ArgumentParser
internal import Core
internal import Linux
internal import Runtime

/// The flags that `up`, `init`, `join` and `restore` have in common: one for each `Setting`.
///
/// Commands declare them for the sake of `--help` and of the syntax check. Their values come from a
/// `ClusterConfiguration`, which also knows the configuration file and the saved settings.
package struct NodeFlags: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "Configuration file; by default \(SettingsFile.defaultPath). See `martlet config explain`.",
            valueName: "file"
        )
    )
    var config: String?

    @Option(help: ArgumentHelp("Format of the node's log: text or json.", valueName: "format"))
    var loggingFormat = "text"

    @OptionGroup(title: "Node and cluster") var cluster: ClusterFlags
    @OptionGroup(title: "Labels and taints") var marks: NodeMarks.Flags
    @OptionGroup(title: "Several nodes") var network: MultiNodeFlags
    @OptionGroup(title: "DNS") var dns: DNSAddOn.Flags
    @OptionGroup(title: "Volumes") var volumes: VolumesAddOn.Flags
    @OptionGroup(title: "Ingress") var ingress: IngressAddOn.Flags
    @OptionGroup(title: "Load balancers") var balancer: BalancerAddOn.Flags
    @OptionGroup(title: "Firewall") var firewall: FirewallAddOn.Flags
    @OptionGroup(title: "Service proxy") var proxy: ProxyPorts.Flags
    @OptionGroup(title: "Service proxy") var routing: ServiceRouting.Flags
    @OptionGroup(title: "Metrics") var metrics: MetricsListener.Flags
    @OptionGroup(title: "Store") var etcd: ExternalStore.Flags
    @OptionGroup(title: "Store") var store: StoreFlags
    @OptionGroup(title: "Container runtime") var runtime: RuntimeFlags
    @OptionGroup(title: "Admission") var admission: AdmissionFlags
    @OptionGroup(title: "Audit log") var audit: AuditFlags
    @OptionGroup(title: "Scheduled backups") var backup: BackupSchedule.Flags
    @OptionGroup(title: "Components") var components: ComponentFlags

    /// Creates the flags for the argument parser to fill in.
    package init() {}
}

/// The flags that tune and limit the built-in store.
struct StoreFlags: ParsableArguments {
    @Option(help: "Size of the built-in store in bytes, above which writes are refused; by default 2 GiB.")
    var quotaBackendBytes: Int?
    @Option(help: "Raft heartbeat interval of the built-in store, in milliseconds.")
    var heartbeatInterval = StoreTiming.cluster.heartbeatMilliseconds
    @Option(help: "Raft election timeout of the built-in store, in milliseconds. Raise it for slow links or disks.")
    var electionTimeout = StoreTiming.cluster.electionMilliseconds

    func apply(to options: inout ClusterOptions) throws {
        options.storeTiming = try StoreTiming(heartbeat: self.heartbeatInterval, election: self.electionTimeout)
        guard options.externalStore == nil || options.storeTiming == .cluster else {
            throw BootstrapError(
                .badOption,
                "--heartbeat-interval and --election-timeout are for the built-in store, not for --etcd-servers"
            )
        }
        guard let quota = self.quotaBackendBytes else { return }
        guard options.externalStore == nil else {
            throw BootstrapError(.badOption, "--quota-backend-bytes is for the built-in store, not for --etcd-servers")
        }
        guard (16 << 20...1 << 40).contains(quota) else {
            throw BootstrapError(.badOption, "--quota-backend-bytes \(quota) is not between 16 MiB and 1 TiB")
        }
        options.storeQuotaBytes = quota
    }
}

/// The flags that choose the container runtime.
struct RuntimeFlags: ParsableArguments {
    @Option(help: "CRI socket of a runtime to use instead of the built-in one: unix:///run/containerd/containerd.sock.")
    var containerRuntimeEndpoint: String?
    @Option(help: "OCI runtime for the built-in runtime to use; by default crun where it works, and else runc.")
    var ociRuntime: String?
    @Option(help: "Path of a containerd shim for the built-in runtime to use instead of its own.")
    var runtimeShim: String?
    @Option(
        help: """
            Fetch images from other nodes: strict (only the tags of control planes and trusted workers count), \
            auto (any worker's tags count if the registry gives none), trusting (all nodes' tags come before the \
            registry), or none.
            """
    )
    var imageSharing = ImageSharing.strict.rawValue

    func apply(to options: inout ClusterOptions) throws {
        guard let sharing = ImageSharing(rawValue: self.imageSharing) else {
            throw BootstrapError(.badOption, "--image-sharing \(self.imageSharing): use auto, trusting, strict or none")
        }
        options.imageSharing = sharing
        if let program = self.ociRuntime { try Self.check(ociRuntime: program) }
        options.ociRuntime = self.ociRuntime
        options.foreignShimPath = self.runtimeShim
        guard let endpoint = self.containerRuntimeEndpoint else { return }
        let path = String(endpoint.trimmingPrefix("unix://"))
        guard path.hasPrefix("/") else {
            throw BootstrapError(.badOption, "--container-runtime-endpoint \(endpoint) is not unix:// and a path")
        }
        guard path != ClusterLayout(options).runtimeSocket else { return }
        let hasOwnRegistries = options.registryConfigPath != ClusterOptions.defaultRegistryConfigPath
        guard self.ociRuntime == nil, self.runtimeShim == nil, !hasOwnRegistries else {
            throw BootstrapError(
                .badOption,
                "--oci-runtime, --runtime-shim and --registry-config-path are for the built-in runtime: configure the "
                    + "one at --container-runtime-endpoint in its own files"
            )
        }
        options.externalRuntime = ExternalRuntime(socket: path)
    }

    private static func check(ociRuntime program: String) throws {
        guard program.hasPrefix("/") || !program.contains("/") else {
            throw BootstrapError(.badOption, "--oci-runtime \(program) must be a program's name or an absolute path")
        }
        let name = String(program.split(separator: "/").last ?? "")
        guard ["containerd", "crio", "docker", "dockerd", "podman"].contains(name) else { return }
        throw BootstrapError(
            .badOption,
            "--oci-runtime \(program) is not an OCI runtime like runc: a CRI runtime goes into "
                + "--container-runtime-endpoint"
        )
    }
}

/// The flags that pass a flag on to a component. `CommandLineSettings` takes them apart.
struct ComponentFlags: ParsableArguments {
    @Option(help: ArgumentHelp("A flag of kube-apiserver, such as oidc-client-id=ID.", valueName: "name=value"))
    var kubeApiserverArg: [String] = []
    @Option(
        help: ArgumentHelp(
            "A flag of kube-controller-manager, such as node-monitor-grace-period=20s.",
            valueName: "name=value"
        )
    )
    var kubeControllerManagerArg: [String] = []
    @Option(help: ArgumentHelp("A flag of the kubelet, such as max-pods=200.", valueName: "name=value"))
    var kubeletArg: [String] = []
}

extension ParsableArguments {
    /// Like `parse`, with an error whose description is the parser's message.
    static func checked(_ arguments: [String]) throws -> Self {
        do {
            return try Self.parse(arguments)
        } catch {
            throw BootstrapError(.badOption, Self.message(for: error))
        }
    }
}
