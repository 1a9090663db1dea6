package import APIServer
package import Documents
internal import KubernetesAPI
package import Settings
internal import Supervision

/// The settings of kube-apiserver.
package struct APIServerSection: SettingsSection {
    package static let scope: SettingScope? = .allControlPlanes
    package static let passedBy: String? = NodeSettings.Component.apiServer.rawValue

    // A worker's own load balancer listens at this port, too.
    @Setting(
        "The API server's port.",
        flag: .direct("secure-port", aliases: ["apiserver-bind-port"]),
        scope: .node,
        rule: .port
    )
    package var port = 6443
    @Setting(
        "Further names for the API server's certificate.",
        flag: .direct("apiserver-cert-extra-sans"),
        traits: [.repeatable, .nodeOnly]
    )
    package var extraSANs: [ServerName] = []
    @Setting("The NodePort range.", flag: "service-node-port-range") package var nodePortRange = PortRange(
        30_000...32_767
    )
    @Setting(
        "EncryptionConfiguration file, such as one for KMS. A node uses it instead of the cluster's own keys.",
        flag: "encryption-provider-config",
        traits: .file
    )
    package var encryptionConfigFile: String?
    @Setting(
        "Reach aggregated API servers at their endpoints rather than their cluster IPs.",
        flag: "enable-aggregator-routing"
    )
    var aggregatorRouting = false
    @Setting(
        "Optional API versions to serve, as in resource.k8s.io/v1beta1=true.",
        rule: SettingRule(Self.problem(withVersions:))
    )
    package var runtimeConfig: [String] = []
    @Setting("Request timeout; watches and streams are exempt.", rule: .aboveZero)
    var requestTimeout = Duration.seconds(60)
    @Setting(
        "Limit on in-flight reads. Priority levels share the sum of this limit and the one on writes.",
        rule: .within(0...Int(Int32.max))
    )
    var maxRequestsInflight = 400
    @Setting("Limit on in-flight writes.", rule: .within(0...Int(Int32.max))) var maxMutatingRequestsInflight = 200
    @Setting("Time to keep serving, with /readyz failing, after being told to stop.", flag: "shutdown-delay-duration")
    var shutdownDelay = Duration.zero
    package var admission = AdmissionSection()
    var audit = AuditSection()
    package var authentication = AuthenticationSection()
    var oidc = OIDCSection()
    var authorization = AuthorizationSection()

    package init() {}

    package func validate(_ problems: inout SettingProblems) {
        if self.maxRequestsInflight + self.maxMutatingRequestsInflight == 0 {
            problems.add(self.$maxRequestsInflight, "and \(self.$maxMutatingRequestsInflight) 0 allow no request")
        }
        if self.authentication.configFile != nil, self.oidc.issuerURL != nil {
            problems.add(self.authentication.$configFile, "and \(self.oidc.$issuerURL) are mutually exclusive")
        }
    }

    /// Changes a configuration, which has its feature gates and its defaults for admission and audit. It reads the
    /// files that the settings name, and throws a `BootstrapError` that lists those which cannot be used.
    package func apply(to configuration: inout APIServer.Configuration) throws {
        configuration.serviceNodePorts = self.nodePortRange.ports
        configuration.encryptionProviderConfig = self.encryptionConfigFile ?? configuration.encryptionProviderConfig
        configuration.routesToEndpoints = self.aggregatorRouting
        try configuration.features.apply(runtimeConfig: self.runtimeConfig.joined(separator: ","))
        configuration.requestTimeout = self.requestTimeout
        configuration.requestsInflightMax = self.maxRequestsInflight
        configuration.mutatingRequestsInflightMax = self.maxMutatingRequestsInflight
        configuration.shutdownDelay = self.shutdownDelay
        var problems = SettingProblems()
        problems.add(failureOf: { try self.admission.apply(to: &configuration) })
        problems.add(failureOf: { configuration.audit = try self.audit.configuration(defaults: configuration.audit) })
        problems.add(failureOf: { configuration.openIDIssuers = try self.oidc.issuers() })
        problems.add(failureOf: { try self.authentication.apply(to: &configuration) })
        problems.add(failureOf: { try self.authorization.apply(to: &configuration) })
        try problems.check()
    }

    private static func problem(withVersions versions: [String]) -> String? {
        var gates = FeatureGates()
        do {
            try gates.apply(runtimeConfig: versions.joined(separator: ","))
            return nil
        } catch {
            return "is refused: \(error)"
        }
    }
}

/// A DNS name in lower case, which may begin with a wildcard, or an IP address.
package struct ServerName: SettingValue {
    package static var form: SettingForm { .text("a DNS name or an IP address") }

    let text: String

    package init(json: JSONValue) throws(InvalidSetting) {
        let name = try String(json: json).lowercased()
        let isName = NameRules.dnsSubdomain(String(name.trimmingPrefix("*."))).isEmpty
        self.text = try Self.required(IPAddress(name)?.description ?? (isName ? name : nil))
    }

    package var json: JSONValue { .string(self.text) }
}

/// A range of ports, which is written `FIRST-LAST`, `FIRST+OFFSET`, or as a single port.
package struct PortRange: SettingValue {
    package static var form: SettingForm { .text("a port range such as 30000-32767") }

    package let ports: ClosedRange<Int>

    init(_ ports: ClosedRange<Int>) { self.ports = ports }

    package init(json: JSONValue) throws(InvalidSetting) {
        let text = json.string ?? ""
        let isCounted = text.contains("+")
        let (start, end) = text.cut(at: isCounted ? "+" : "-")
        let first = Int(try Self.required(UInt16(start)))
        let second = Int(try Self.required(UInt16(end ?? start)))
        let last = isCounted ? first + second : second
        self.ports = try Self.required(first > 0 && first <= last && last <= 65_535 ? first...last : nil)
    }

    package var json: JSONValue { .string("\(self.ports.lowerBound)-\(self.ports.upperBound)") }
}

/// The admission plugins, and their configuration.
package struct AdmissionSection: SettingsSection {
    @Setting(
        "Admission plugins to run beside the default ones.",
        flag: .direct("enable-admission-plugins"),
        traits: .repeatable
    )
    var enable: Set<String> = []
    @Setting("Admission plugins not to run.", flag: .direct("disable-admission-plugins"), traits: .repeatable)
    var disable: Set<String> = []
    @Setting(
        "The configuration of admission plugins, a file of kind AdmissionConfiguration.",
        flag: .direct("admission-control-config-file"),
        traits: .file
    )
    package var configFile: String?

    package func validate(_ problems: inout SettingProblems) {
        for setting in [self.$enable, self.$disable] {
            for name in setting.wrappedValue.subtracting(AdmissionPlugins.order).sorted() {
                let hint = Spelling.nearest(to: name, among: AdmissionPlugins.order)
                problems.add(setting, "is an unknown plugin\(hint.map { "; did you mean \($0)?" } ?? "")", item: name)
            }
        }
        guard let name = self.enable.intersection(self.disable).min() else { return }
        problems.add(self.$enable, "is also in \(self.$disable)", item: name)
    }

    func apply(to configuration: inout APIServer.Configuration) throws {
        configuration.enabledAdmissionPlugins = configuration.enabledAdmissionPlugins.subtracting(self.disable).union(
            self.enable
        )
        configuration.disabledAdmissionPlugins = self.disable
        configuration.admission = try self.read()
        do {
            try configuration.admission.checkManifests(features: configuration.features)
        } catch {
            throw self.$configFile.error("cannot be used: \("\(error)")")
        }
    }

    /// Reads the configuration, and throws an error that names the setting if it cannot be used.
    /// - Parameter willRead: is called with the path of each file, and throws if that file must not count.
    package func read(willRead: (String) throws -> Void = { _ in }) throws -> AdmissionConfiguration {
        guard let path = self.configFile else { return AdmissionConfiguration() }
        try willRead(path)
        // Relative paths in the file start at its directory.
        let directory = path.lastIndex(of: "/").map { String(path[...$0]) } ?? ""
        let file = try self.$configFile.read { yaml in
            try AdmissionConfiguration(yaml: yaml) { name in
                let path = name.hasPrefix("/") ? name : directory + name
                try willRead(path)
                return try RequiredFile.read(path)
            }
        }
        return file ?? AdmissionConfiguration()
    }
}

/// The settings of the audit log.
struct AuditSection: SettingsSection {
    /// The formats of the log.
    enum Format: String, CaseIterable, SettingValue {
        case json
    }

    /// The upper limit of the age, 100 years. No file is older, and times do not overflow with it.
    private static let ageDaysMax = 36_500

    @Setting(
        "The audit policy, a file of kind Policy of audit.k8s.io/v1: which requests are logged.",
        flag: .direct("audit-policy-file"),
        traits: .file
    )
    var policyFile: String?
    @Setting(
        "Path of the audit log; \"-\" for standard output, empty for no log.",
        flag: .direct("audit-log-path"),
        traits: [.path, .mayBeEmpty],
        // To the version before an upgrade, an empty saved path means the default.
        rule: .normalizing { $0.nonEmpty ?? "/dev/null" }
    )
    var logPath: String?
    @Setting(
        "Size in megabytes at which the audit log is rotated; 0 for never.",
        flag: .direct("audit-log-maxsize"),
        rule: .atLeast(0)
    )
    var maxSizeMegabytes: Int?
    @Setting(
        "Number of rotated audit logs to keep; 0 for all.",
        flag: .direct("audit-log-maxbackup"),
        rule: .atLeast(0)
    )
    var maxBackups: Int?
    @Setting("Days to keep rotated audit logs; 0 for no limit.", flag: .direct("audit-log-maxage"), rule: .atLeast(0))
    var maxAgeDays: Int?
    @Setting("The format of the audit log.", flag: .direct("audit-log-format")) var format = Format.json

    /// Returns the path of the log; nil if it is switched off.
    func path(default usual: String?) -> String? {
        (self.logPath ?? usual).flatMap { $0 == "/dev/null" ? nil : $0.nonEmpty }
    }

    /// - Parameter defaults: the values that apply unless a setting overrides them; nil if auditing is off by default.
    func configuration(defaults: APIServer.AuditConfiguration?) throws -> APIServer.AuditConfiguration? {
        guard let path = self.path(default: defaults?.path) else { return nil }
        let given = try self.$policyFile.read { text in
            try APIServer.AuditConfiguration.check(policy: text)
            return text
        }
        guard let policy = given ?? defaults?.policy else { return nil }
        var audit = defaults ?? APIServer.AuditConfiguration(policy: policy, path: path)
        audit.policy = policy
        audit.path = path
        if let size = self.maxSizeMegabytes { audit.sizeBytesMax = min(size, 1 << 40) << 20 }
        if let count = self.maxBackups { audit.backupsMax = count }
        if let days = self.maxAgeDays { audit.ageDaysMax = min(days, Self.ageDaysMax) }
        return audit
    }
}

extension APIServerSection: NodeBoundSection {
    package func ports(_ options: ClusterOptions) -> [PortClaim] {
        let host = options.inheritsListener ? nil : options.anyAddress
        return [PortClaim(self.$port, at: host, clients: options.isWorker ? .none : .pods)]
    }
}
