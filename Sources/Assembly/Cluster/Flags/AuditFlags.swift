internal import APIServer
internal import ArgumentParser

/// The kube-apiserver flags for the audit log.
struct AuditFlags: ParsableArguments {
    /// The upper limit of `--audit-log-maxage`, 100 years. No file is older, and times do not overflow with it.
    private static let ageDaysMax = 36_500
    /// A path that disables the audit log like an empty one. Unlike an empty value, it can be saved.
    static let noLog = "/dev/null"

    @Option(help: "The audit policy, a file of kind Policy of audit.k8s.io/v1: which requests are logged.")
    var auditPolicyFile: String?
    @Option(help: "Path of the audit log; \"-\" for standard output, empty for no log.") var auditLogPath: String?
    @Option(help: "Size in megabytes at which the audit log is rotated; 0 for never.") var auditLogMaxsize: Int?
    @Option(help: "Number of rotated audit logs to keep; 0 for all.") var auditLogMaxbackup: Int?
    @Option(help: "Days to keep rotated audit logs; 0 for no limit.") var auditLogMaxage: Int?
    @Option(help: "The format of the audit log: json.") var auditLogFormat = "json"

    /// - Parameter defaults: the settings that apply unless a flag overrides them; nil if auditing is off by default.
    func configuration(
        defaults: APIServer.AuditConfiguration? = nil
    ) throws -> APIServer.AuditConfiguration? {
        guard self.auditLogFormat == "json" else {
            throw BootstrapError(.badOption, "--audit-log-format: \"\(self.auditLogFormat)\" is not json")
        }
        let numbers = [
            ("--audit-log-maxsize", self.auditLogMaxsize), ("--audit-log-maxbackup", self.auditLogMaxbackup),
            ("--audit-log-maxage", self.auditLogMaxage),
        ]
        for (flag, number) in numbers where (number ?? 0) < 0 {
            throw BootstrapError(.badOption, "\(flag) \(number ?? 0) can't be a negative number")
        }
        guard let path = self.auditLogPath ?? defaults?.path, !path.isEmpty, path != Self.noLog else { return nil }
        let file = try self.auditPolicyFile.map { try RequiredFile.read($0, flag: "--audit-policy-file") }
        guard let policy = file ?? defaults?.policy else { return nil }
        var audit = defaults ?? APIServer.AuditConfiguration(policy: policy, path: path)
        audit.policy = policy
        audit.path = path
        if let size = self.auditLogMaxsize { audit.sizeBytesMax = min(size, 1 << 40) << 20 }
        if let count = self.auditLogMaxbackup { audit.backupsMax = count }
        if let days = self.auditLogMaxage { audit.ageDaysMax = min(days, Self.ageDaysMax) }
        return audit
    }
}
