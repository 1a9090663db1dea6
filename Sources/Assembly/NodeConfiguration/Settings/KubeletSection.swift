internal import Documents
internal import Kubelet
package import KubernetesAPI
internal import Linux
package import Settings

/// The fields of a `KubeletConfiguration`, with the defaults of a node. Those that are `standaloneOnly` are given
/// their values by `ClusterOptions.kubeletConfiguration()`.
package struct KubeletSection: SettingsSection {
    package static let passedBy: String? = NodeSettings.Component.kubelet.rawValue

    // MARK: The node

    @Setting("Node name; by default the hostname.", traits: .standaloneOnly) var hostnameOverride: String?
    @Setting("The node's IP addresses, one per IP family.", traits: .standaloneOnly) var nodeIP: [IPAddress]?
    @Setting("Create the Node object for this node.", traits: .standaloneOnly) var registerNode = true
    @Setting("Labels of a new node.", traits: .standaloneOnly, rule: .labels) var nodeLabels: [String: String] = [:]
    @Setting("Taints of a new node, as key=value:effect,key:effect.", traits: .standaloneOnly)
    var registerWithTaints: [CoreV1.Taint] = []
    @Setting(
        "With `external`, the node takes no pods until a cloud controller manager has initialized it.",
        traits: .standaloneOnly
    )
    var cloudProvider: NodeSection.CloudProvider?
    @Setting("The cloud provider's ID for this machine.") var providerID = ""
    @Setting("Maximum number of pods on the node.", traits: .zeroIsDefault, rule: .atLeast(0)) var maxPods = 110
    @Setting(FeatureGates.help, traits: [.standaloneOnly, .repeatable]) package var featureGates = FeatureGates()

    // MARK: Servers and certificates

    @Setting("Listen address of the kubelet; by default all of the node's IP families.") var address: IPAddress?
    @Setting(
        "The kubelet's port. One that runs alone takes any free port for 0.",
        flag: .direct("kubelet-port", component: "port"),
        traits: .zeroIsDefault,
        rule: .within(0...65_535)
    )
    package var port = 10250
    @Setting("Port of the kubelet's healthz endpoint; 0 for none.") var healthzPort: UInt16 = 0
    @Setting("Listen address of that endpoint.") var healthzBindAddress = "127.0.0.1"
    @Setting(
        "Kubeconfig with a bootstrap token, used to get a new node's kubeconfig and certificate.",
        traits: [.path, .standaloneOnly]
    )
    package var bootstrapKubeconfig: String?
    @Setting("Rotate the client certificate before it expires.", traits: .standaloneOnly)
    package var rotateCertificates = false
    @Setting(
        "Request the serving certificate from the API server and rotate it before it expires.",
        flag: "rotate-server-certificates",
        traits: .standaloneOnly
    )
    var serverTLSBootstrap = false
    @Setting("Certificate directory; by default pki in the root directory.", traits: [.path, .standaloneOnly])
    var certDir: String?
    @Setting("Serving certificate (PEM); by default a self-signed one.", traits: [.path, .standaloneOnly])
    package var tlsCertFile: String?
    @Setting("Private key of that certificate.", traits: [.path, .standaloneOnly])
    package var tlsPrivateKeyFile: String?
    var authentication = Authentication()
    var authorization = Authorization()

    // MARK: Pods

    @Setting("CRI socket of the container runtime.", traits: .standaloneOnly)
    var containerRuntimeEndpoint = "unix:///run/martlet/runtime.sock"
    @Setting("The kubelet's root directory, which holds pod volumes.", traits: [.path, .standaloneOnly])
    var rootDir = "/var/lib/martlet/kubelet"
    @Setting(
        "Directory of static pod manifests. On a node, the default is manifests in the data directory.",
        flag: "pod-manifest-path",
        traits: .path
    )
    package var staticPodPath: String?
    @Setting(
        "Directory for container logs; by default /var/log/pods, or logs in another data directory.",
        traits: .path
    )
    var podLogsDir: String?
    @Setting("Size above which a container log is rotated.", rule: .atLeast(Quantity(1)))
    var containerLogMaxSize = Quantity(10 << 20, format: .binarySI)
    @Setting("Number of log files to keep per container.", rule: .atLeast(2)) var containerLogMaxFiles = 5
    @Setting("DNS servers for pods; by default the tenth address of the Service range.") var clusterDNS: [IPAddress]?
    @Setting("The cluster's DNS domain.", traits: .standaloneOnly) var clusterDomain = "cluster.local"
    @Setting("The node's own resolv.conf file.", traits: .path) package var resolvConf = "/etc/resolv.conf"
    var crashLoopBackOff = CrashLoopBackOff()

    // MARK: Isolation

    @Setting("Apply the RuntimeDefault seccomp profile to containers without one.", flag: .direct("seccomp-default"))
    var seccompDefault = true
    @Setting(
        "PID limit per pod (processes and threads); -1 for no limit.",
        flag: .direct("pod-max-pids"),
        rule: SettingRule { $0 == -1 || $0 > 0 ? nil : "is neither a number above 0 nor -1" }
    )
    var podPidsLimit: Int64 = 4096
    @Setting(
        "Sysctls that pods may set beside the safe ones, as in kernel.msg* and net.core.somaxconn.",
        traits: .repeatable,
        rule: SettingRule { patterns in
            Kubelet.Configuration.validate(unsafeSysctls: patterns).map { "cannot be allowed: \($0)" }
        }
    )
    var allowedUnsafeSysctls: [String] = []
    @Setting("The images on the node for which a pod needs credentials.", traits: .differsWhenSet)
    var imagePullCredentialsVerificationPolicy = ImageVerification.pulled
    @Setting(
        "Preloaded images that NeverVerifyAllowlistedImages exempts, as in busybox and example.com/team/*.",
        rule: SettingRule {
            $0.allSatisfy(Self.isImagePattern) ? nil : "must be images without tag or digest, or end in /*"
        }
    )
    var preloadedImagesVerificationAllowlist: [String] = []
    @Setting("A CredentialProviderConfig: the programs that supply the node's logins to registries.", traits: .file)
    var imageCredentialProviderConfig: String?
    @Setting("The directory of those programs.", traits: .file) var imageCredentialProviderBinDir: String?
    var userNamespaces = UserNamespaces()

    // MARK: Cgroups and resources

    @Setting(
        """
        Cgroup driver, unless an external runtime reports its own; by default cgroupfs, or systemd with the built-in \
        runtime under systemd.
        """
    )
    var cgroupDriver: CgroupDriver?
    @Setting("Refuse to start on a machine with cgroup v1.", flag: "fail-cgroupv1") var failCgroupV1 = false
    @Setting("Parent of kubepods, the cgroup of all pods.", traits: .standaloneOnly) var cgroupRoot = ""
    @Setting("Give pods cgroups grouped by QoS class.") var cgroupsPerQOS = true
    @Setting("Enforce CPU limits with CFS quota.") var cpuCFSQuota = true
    var memorySwap = MemorySwap()
    @Setting(
        "On cgroup v2, throttle a container at this share of the way from its memory request to its limit.",
        rule: SettingRule { $0 > 0 && $0 <= 1 ? nil : "must be above 0 and at most 1" }
    )
    var memoryThrottlingFactor: Double?
    @Setting(
        "On cgroup v2, TieredReservation protects the memory that pods have requested from reclaim.",
        traits: .zeroIsDefault
    )
    var memoryReservationPolicy = MemoryReservation.none
    @Setting("On cgroup v2, kill one process for memory instead of its whole container.")
    var singleProcessOOMKill = false
    @Setting(
        """
        The groups that are held to their part of the node: pods, system-reserved, kube-reserved, the latter two also \
        with -compressible; or none.
        """,
        rule: SettingRule {
            $0 == ["none"] || $0.allSatisfy { NodeEnforcement(rawValue: $0) != nil } ? nil : Self.enforcementProblem
        }
    )
    var enforceNodeAllocatable = ["pods"]
    @Setting("Resources reserved for the node's Kubernetes daemons.", traits: .repeatable, rule: .reservable)
    var kubeReserved: [String: Quantity] = [:]
    @Setting("Resources reserved for the system.", traits: .repeatable, rule: .reservable)
    var systemReserved: [String: Quantity] = [:]
    @Setting("Cgroup of the node's Kubernetes daemons.") var kubeReservedCgroup = ""
    @Setting("Cgroup of the system daemons.") var systemReservedCgroup = ""
    @Setting("Reserved CPUs, which are never assigned exclusively to pods.", flag: "reserved-cpus")
    var reservedSystemCPUs: CPUSet?
    @Setting("CPU manager policy: static pins Guaranteed containers that request whole CPUs.")
    var cpuManagerPolicy = CPUPolicy.none
    @Setting(
        "Interval at which the CPU manager reconciles containers' cpusets.",
        traits: .zeroIsDefault,
        rule: .aboveZero
    )
    var cpuManagerReconcilePeriod = Duration.seconds(10)
    @Setting("NUMA alignment policy for CPUs and devices.") var topologyManagerPolicy = TopologyPolicy.none
    @Setting("Scope of NUMA alignment.") var topologyManagerScope = TopologyPolicy.Scope.container

    // MARK: Eviction and image garbage collection

    @Setting("Thresholds that evict pods at once, by signal; 0% switches one off. Flag syntax: memory.available<100Mi.")
    var evictionHard: Thresholds?
    @Setting("Keep the default hard thresholds of the signals that are not given one.")
    var mergeDefaultEvictionSettings = false
    @Setting("Thresholds that evict pods after a grace period, by signal.") var evictionSoft: Thresholds?
    @Setting("Grace period of each soft eviction threshold, by signal.", rule: .signals())
    var evictionSoftGracePeriod: [String: Duration] = [:]
    @Setting("Amount to reclaim beyond an eviction threshold once it is met, by signal.", rule: .signals())
    var evictionMinimumReclaim: [String: EvictionThreshold.Value] = [:]
    @Setting("Time a node keeps a pressure condition after the pressure ends.", traits: .zeroIsDefault)
    var evictionPressureTransitionPeriod = Duration.seconds(300)
    @Setting("Cap on a pod's termination grace period in a soft eviction, in seconds.")
    var evictionMaxPodGracePeriod: Int64 = 0
    @Setting(
        "Disk usage, in percent, at which unused images are removed. Unless it is set, at most 30 GiB are kept free.",
        flag: "image-gc-high-threshold",
        traits: .differsWhenSet,
        rule: .within(0...100)
    )
    var imageGCHighThresholdPercent = 85
    @Setting(
        "Disk usage, in percent, at which the removal of images stops. Unless it is set, at most 40 GiB are freed.",
        flag: "image-gc-low-threshold",
        traits: .differsWhenSet,
        rule: .within(0...100)
    )
    var imageGCLowThresholdPercent = 80
    @Setting(
        "Age below which unused images are exempt from garbage collection.",
        flag: "minimum-image-ttl-duration",
        traits: .zeroIsDefault
    )
    var imageMinimumGCAge = Duration.seconds(120)
    @Setting("Time without use after which an image is removed even if the disk has room; 0s for never.")
    var imageMaximumGCAge = Duration.zero

    // MARK: Shutdown

    @Setting(
        "Time to delay node shutdown for pods to terminate. The flag with 0s disables graceful shutdown.",
        traits: [.zeroIsDefault, .differsWhenSet],
        rule: SettingRule { $0 == .zero || $0 >= .seconds(1) ? nil : "must be zero or at least 1s" }
    )
    var shutdownGracePeriod = Duration.seconds(120)
    @Setting(
        "Part of that time for critical pods, which terminate last; 30s if neither period is set.",
        traits: .zeroIsDefault
    )
    var shutdownGracePeriodCriticalPods: Duration?
    @Setting(
        "Shutdown grace period per pod priority, instead of the two above. The flag takes them as 100000=10s,0=1m.",
        rule: SettingRule { Set($0.map(\.priority)).count == $0.count ? nil : "names a priority twice" }
    )
    var shutdownGracePeriodByPodPriority: [ShutdownPeriod] = []

    package init() {}

    private static let enforcementProblem =
        "must be none, or some of \(NodeEnforcement.allCases.map(\.rawValue).joined(separator: ", "))"

    private static func isImagePattern(_ pattern: String) -> Bool {
        // A name stays valid with a tag at its end only if it had neither a tag nor a digest.
        let name = pattern.hasSuffix("/*") ? String(pattern.dropLast()) + "any" : pattern
        return ImageName.problem(with: name + ":tag") == nil
    }
}

extension KubeletSection {
    /// The policies of the CPU manager.
    enum CPUPolicy: String, CaseIterable, SettingValue {
        case none, `static`
    }

    /// Eviction thresholds by signal.
    struct Thresholds: SettingValue {
        static var form: SettingForm { .map(EvictionThreshold.Value.form, separator: "<") }

        let values: [String: EvictionThreshold.Value]

        init(json: JSONValue) throws(InvalidSetting) {
            guard json.object != nil else { throw InvalidSetting("is not a map, as in memory.available<100Mi") }
            self.values = try .init(json: json)
            if let problem = KubeletSection.problem(withSignals: self.values.keys) { throw InvalidSetting(problem) }
        }

        var json: JSONValue { self.values.json }
    }

    struct Authentication: SettingsSection {
        struct X509: SettingsSection {
            @Setting(
                "CA bundle for verifying client certificates (PEM).",
                flag: "client-ca-file",
                traits: [.path, .standaloneOnly]
            )
            var clientCAFile: String?
        }

        struct Anonymous: SettingsSection {
            @Setting("Treat requests without credentials as the user system:anonymous.", flag: "anonymous-auth")
            var enabled = false
        }

        struct Webhook: SettingsSection {
            @Setting(
                "Authenticate bearer tokens through the API server (TokenReview).",
                flag: "authentication-token-webhook"
            )
            var enabled = true
            @Setting(
                "Cache TTL of token authentication results.",
                flag: "authentication-token-webhook-cache-ttl",
                traits: .zeroIsDefault
            )
            var cacheTTL = Duration.seconds(120)
        }

        var x509 = X509()
        var anonymous = Anonymous()
        var webhook = Webhook()
    }

    struct Authorization: SettingsSection {
        struct Webhook: SettingsSection {
            @Setting("Cache TTL of authorization decisions that allow a request.", traits: .zeroIsDefault)
            var cacheAuthorizedTTL = Duration.seconds(300)
            @Setting("Cache TTL of authorization decisions that deny a request.", traits: .zeroIsDefault)
            var cacheUnauthorizedTTL = Duration.seconds(30)
        }

        @Setting("Authorization mode: Webhook asks the API server.") var mode = Kubelet.AccessOptions.Authorization
            .webhook
        var webhook = Webhook()
    }

    struct CrashLoopBackOff: SettingsSection {
        @Setting(
            "Longest delay before a crashed container is restarted.",
            flag: "max-container-restart-period",
            traits: .zeroIsDefault,
            rule: .within(Duration.seconds(1)...Duration.seconds(300))
        )
        var maxContainerRestartPeriod = Duration.seconds(300)
    }

    struct MemorySwap: SettingsSection {
        @Setting(
            "With LimitedSwap, containers of Burstable pods may swap in proportion to their memory requests.",
            flag: "swap-behavior",
            traits: .zeroIsDefault
        )
        var swapBehavior = SwapBehavior.none
    }

    struct UserNamespaces: SettingsSection {
        @Setting(
            "User and group IDs of each pod with a user namespace.",
            rule: SettingRule { $0 > 0 && $0.isMultiple(of: 65_536) ? nil : "must be a positive multiple of 65536" }
        )
        var idsPerPod: Int64 = 65_536
    }

    fileprivate static func problem(withSignals names: some Sequence<String>) -> String? {
        let known = EvictionSignal.allCases.map(\.rawValue)
        return names.filter { !known.contains($0) }.min().map {
            "has the unknown signal \($0): use \(known.joined(separator: ", "))"
        }
    }
}

extension SettingRule {
    fileprivate static func signals<Item>() -> Self where Value == [String: Item] {
        Self { KubeletSection.problem(withSignals: $0.keys) }
    }
}

extension SettingRule where Value == [String: Quantity] {
    fileprivate static let reservable = Self { resources in
        let known = ["cpu", "memory", "ephemeral-storage", "pid"]
        return resources.keys.allSatisfy(known.contains) ? nil : "can only reserve \(known.joined(separator: ", "))"
    }
}

extension KubeletSection: NodeBoundSection {
    package func validate(_ problems: inout SettingProblems, in options: ClusterOptions) {
        // Only a kubelet that runs alone may leave the choice to the kernel.
        if let problem = SettingRule.port.validate(self.port) { problems.add(self.$port, "\(problem)") }
    }

    package func ports(_ options: ClusterOptions) -> [PortClaim] {
        [PortClaim(self.$port, at: options.anyAddress, clients: .podsAndNodes)]
    }
}
