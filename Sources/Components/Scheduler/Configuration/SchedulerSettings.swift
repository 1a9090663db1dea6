package import Documents
package import KubernetesAPI

/// A KubeSchedulerConfiguration (kubescheduler.config.k8s.io/v1).
package struct SchedulerSettings: Sendable {
    /// The feature gates.
    package var features = FeatureGates()
    /// `clientConnection.kubeconfig`; empty if it names none.
    package private(set) var kubeconfig = ""
    /// `leaderElection.leaderElect`.
    package private(set) var electsLeader = true
    /// The name of the Lease for leader election.
    private(set) var leaseName = "kube-scheduler"
    /// The profiles, by `schedulerName`.
    private(set) var profiles = [SchedulingProfile.defaultName: SchedulingProfile()]
    private(set) var extenders: [ExtenderSettings] = []
    /// The first and the longest back-off of a pod.
    private(set) var backoff = Backoff(first: .seconds(1), max: .seconds(10))

    /// kube-scheduler's defaults.
    package init() {}

    /// Reads a configuration file. Fields that tune kube-scheduler's process, such as `parallelism`, have no effect.
    /// - Parameter readFile: gives the text of the certificates and keys that it names.
    package init(yaml: [UInt8], readFile: (_ path: String) throws -> String) throws(ConfigurationError) {
        let root = try ConfigurationField(yaml: yaml)
        for (name, wanted) in [
            ("apiVersion", "kubescheduler.config.k8s.io/v1"), ("kind", "KubeSchedulerConfiguration"),
        ] {
            guard try root[name].string() == wanted else { throw root[name].invalid("must be \(wanted)") }
        }
        try root.allow([
            "apiVersion", "kind", "profiles", "extenders", "percentageOfNodesToScore", "podInitialBackoffSeconds",
            "podMaxBackoffSeconds", "clientConnection", "leaderElection", "parallelism", "enableProfiling",
            "enableContentionProfiling", "delayCacheUntilActive",
        ])
        self.kubeconfig = try root["clientConnection"]["kubeconfig"].string() ?? ""
        self.electsLeader = try root["leaderElection"]["leaderElect"].bool() ?? true
        self.leaseName = try root["leaderElection"]["resourceName"].string() ?? self.leaseName
        let first = try root["podInitialBackoffSeconds"].integer(in: 1...Int(Int32.max)) ?? 1
        let longest = try root["podMaxBackoffSeconds"].integer(in: 1...Int(Int32.max)) ?? 10
        guard first <= longest else {
            throw root["podInitialBackoffSeconds"].invalid("must not be greater than podMaxBackoffSeconds")
        }
        self.backoff = Backoff(first: .seconds(first), max: .seconds(longest))
        for field in try root["extenders"].elements() {
            self.extenders.append(try ExtenderSettings(field, readFile: readFile))
        }
        guard self.extenders.count(where: { !$0.bindVerb.isEmpty }) <= 1 else {
            throw root["extenders"].error("only one extender can implement bind")
        }
        try self.readProfiles(root)
    }

    private mutating func readProfiles(_ root: ConfigurationField) throws(ConfigurationError) {
        var base = SchedulingProfile()
        base.percentageOfNodesToScore = try root["percentageOfNodesToScore"].integer(in: 0...100) ?? 0
        base.ignoredResources = Set(self.extenders.flatMap(\.ignoredResources))
        let fields = try root["profiles"].elements()
        self.profiles = fields.isEmpty ? [SchedulingProfile.defaultName: base] : [:]
        for field in fields {
            let isUnnamed = fields.count == 1 && field["schedulerName"].value == nil
            let name = isUnnamed ? SchedulingProfile.defaultName : try field["schedulerName"].name()
            guard self.profiles[name] == nil else { throw field["schedulerName"].invalid("another profile has it") }
            var profile = base
            try profile.read(field)
            self.profiles[name] = profile
        }
    }
}
