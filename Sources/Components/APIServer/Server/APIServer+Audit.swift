internal import Core
internal import Logging

extension APIServer {
    /// The audit policy and the audit log's settings.
    package struct AuditConfiguration: Hashable, Sendable {
        /// Throws unless a text is a valid `policy`.
        package static func check(policy: String) throws { _ = try AuditPolicy(yaml: policy) }

        /// The policy, as YAML of kind `Policy` of `audit.k8s.io/v1`.
        package var policy: String
        /// Path of the audit log, one event per line; "-" for standard output.
        package var path: String
        /// The size in bytes beyond which the log file is rotated; 0 turns rotation off.
        package var sizeBytesMax = 100 << 20
        /// Maximum number of rotated log files to keep; 0: all.
        package var backupsMax = 100
        /// Maximum age of rotated log files in days; 0: no limit.
        package var ageDaysMax = 366

        /// Creates the settings for a policy and a log path, with defaults for the rest.
        package init(policy: String, path: String) {
            self.policy = policy
            self.path = path
        }
    }

    static func trail(_ configuration: Configuration, _ logger: Logger) throws -> AuditTrail? {
        guard let audit = configuration.audit else { return nil }
        let rotation = AuditFile.Rotation(
            sizeBytesMax: audit.sizeBytesMax,
            backupsMax: audit.backupsMax,
            ageDaysMax: audit.ageDaysMax
        )
        let file = AuditFile(path: audit.path, rotation: rotation, clock: configuration.clock)
        return AuditTrail(
            policy: try AuditPolicy(yaml: audit.policy),
            log: AuditLog(file, logger: logger),
            clock: configuration.clock
        )
    }
}
