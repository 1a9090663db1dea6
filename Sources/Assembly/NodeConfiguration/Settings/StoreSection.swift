package import Settings
package import Store

/// The settings of the built-in store, or of the etcd that takes its place.
package struct StoreSection: SettingsSection {
    package static let scope: SettingScope? = .allControlPlanes

    @Setting(
        "The store's port for clients.",
        flag: .direct("store-port", aliases: ["etcd-port"]),
        scope: .node,
        rule: .port
    )
    package var port = 2379
    @Setting("The store's port for other control planes.", scope: .node, rule: .port) package var peerPort = 2380
    @Setting(
        "Size of the built-in store in bytes, above which writes are refused.",
        flag: "quota-backend-bytes",
        rule: SettingRule { (16 << 20...1 << 40).contains($0) ? nil : "is not between 16 MiB and 1 TiB" }
    )
    package var quotaBytes = StoreMemberConfiguration(dataDirectory: "").quotaBytes
    @Setting(
        "Raft heartbeat interval of the built-in store, in milliseconds.",
        flag: "heartbeat-interval",
        rule: .atLeast(1)
    )
    var heartbeatIntervalMilliseconds = 100
    // A new leader is there within one to two election timeouts, which is quicker than with etcd's default. That is
    // safe because pre-vote keeps a member that was merely slow from disrupting the others.
    @Setting(
        "Raft election timeout of the built-in store, in milliseconds. Raise it for slow links or disks.",
        flag: "election-timeout",
        rule: .within(1...50_000)
    )
    package var electionTimeoutMilliseconds = 600
    package var etcd = ExternalStore()

    /// Gives a member the Raft timing.
    package func apply(to cluster: inout StoreClusterConfiguration) {
        cluster.heartbeatInterval = .milliseconds(self.heartbeatIntervalMilliseconds)
        cluster.electionTimeout = .milliseconds(self.electionTimeoutMilliseconds)
    }

    /// The settings that only matter between several members.
    var timing: [any AnySetting] { [self.$heartbeatIntervalMilliseconds, self.$electionTimeoutMilliseconds] }

    package func validate(_ problems: inout SettingProblems) {
        if self.electionTimeoutMilliseconds / 5 < self.heartbeatIntervalMilliseconds {
            let problem: SettingPhrase = "must be at least 5 times \(self.$heartbeatIntervalMilliseconds)"
            problems.add(self.$electionTimeoutMilliseconds, problem)
        }
        guard !self.etcd.servers.isEmpty else { return }
        for setting in self.timing + [self.$quotaBytes] where setting.isChanged {
            problems.add(setting, "is for the built-in store, not for \(self.etcd.$servers)")
        }
    }
}

extension ClusterOptions {
    /// The etcd cluster that takes the place of the built-in store, if any.
    package var externalStore: ExternalStore? { self.store.etcd.servers.isEmpty ? nil : self.store.etcd }

    /// The schedule of backups; nil for none.
    package var backupSchedule: BackupSchedule? {
        let section = self.backups
        guard let directory = section.directory, section.volumes || !self.isWorker else { return nil }
        return BackupSchedule(
            directory: directory,
            intervalSeconds: section.interval.components.seconds,
            retention: section.retention,
            includesVolumes: section.volumes,
            keyFile: section.keyFile,
            command: section.command
        )
    }
}

extension StoreSection: NodeBoundSection {
    package func ports(_ options: ClusterOptions) -> [PortClaim] {
        let host = options.role == .single ? "127.0.0.1" : options.anyAddress
        return [
            PortClaim(self.$port, at: options.runsStore ? host : nil),
            PortClaim(self.$peerPort, at: options.runsStore && options.isMultiNode ? host : nil),
        ]
    }
}
