internal import Core
internal import Linux
internal import RPC
internal import Raft
internal import Storage
internal import Synchronization

extension StoreMember {
    /// The member's metrics under etcd's names, which its dashboards and alerts expect.
    func metrics(calls: [GRPCMethodCounts]) throws -> String {
        var text = MetricsWriter()
        self.addServer(to: &text)
        try self.addState(to: &text)
        self.addWatches(to: &text)
        text.add(calls: calls)
        text.addProcess()
        return text.text
    }

    private func addServer(to text: inout MetricsWriter) {
        let values = self.status.now
        let metrics = self.status.metrics
        text.add("etcd_server_has_leader", .gauge, "Whether a leader is known.", values.leader != nil ? 1 : 0)
        text.add("etcd_server_is_leader", .gauge, "1 if this member is the leader.", values.isLeader ? 1 : 0)
        text.add("etcd_server_is_learner", .gauge, "1 if this member is a learner.", values.isLearner ? 1 : 0)
        text.add(
            "etcd_server_leader_changes_seen_total",
            .counter,
            "Changes of leader that this member saw.",
            values.leaderChanges
        )
        text.add(
            "etcd_server_proposals_committed_total",
            .gauge,
            "Entries of the log that are committed.",
            values.commitIndex.rawValue
        )
        text.add(
            "etcd_server_proposals_applied_total",
            .gauge,
            "Entries of the log that are applied.",
            values.appliedIndex.rawValue
        )
        text.add(
            "etcd_server_proposals_pending",
            .gauge,
            "Pending proposals of this member.",
            metrics.proposalsPending.load(ordering: .relaxed)
        )
        text.add(
            "etcd_server_proposals_failed_total",
            .counter,
            "Proposals of this member that failed.",
            metrics.proposalsFailed.load(ordering: .relaxed)
        )
        metrics.registry.write(to: &text)
        let version = EtcdMaintenanceService.version
        text.add("etcd_server_version", .gauge, "The version.", [(MetricsWriter.label("server_version", version), 1)])
        let clusterVersion = EtcdMaintenanceService.clusterVersion.split(separator: ".").prefix(2).joined(
            separator: "."
        )
        text.add(
            "etcd_cluster_version",
            .gauge,
            "The cluster version.",
            [(MetricsWriter.label("cluster_version", clusterVersion), 1)]
        )
        let id = String(self.memberID, radix: 16)
        text.add("etcd_server_id", .gauge, "The member's identifier.", [(MetricsWriter.label("server_id", id), 1)])
    }

    private func addState(to text: inout MetricsWriter) throws {
        let metrics = self.status.metrics
        let view = try self.view()
        text.add("etcd_server_quota_backend_bytes", .gauge, "The backend quota.", self.quotaBytes)
        text.add("etcd_mvcc_db_total_size_in_bytes", .gauge, "Size of the database file.", try self.state.size())
        text.add(
            "etcd_mvcc_db_total_size_in_use_in_bytes",
            .gauge,
            "Size of the database in use.",
            try self.state.sizeInUse()
        )
        text.add("etcd_debugging_mvcc_keys_total", .gauge, "Keys, deleted ones too.", try view.keyCount())
        text.add("etcd_debugging_mvcc_current_revision", .gauge, "The newest revision.", view.currentRevision)
        text.add("etcd_debugging_mvcc_compact_revision", .gauge, "The compact revision.", view.compactRevision)
        text.add("etcd_mvcc_put_total", .counter, "Keys written.", metrics.puts.load(ordering: .relaxed))
        text.add("etcd_mvcc_delete_total", .counter, "Keys deleted.", metrics.deletes.load(ordering: .relaxed))
        text.add("etcd_mvcc_range_total", .counter, "Ranges read.", metrics.ranges.load(ordering: .relaxed))
    }

    private func addWatches(to text: inout MetricsWriter) {
        let metrics = self.status.metrics
        text.add(
            "etcd_debugging_mvcc_watch_stream_total",
            .gauge,
            "Streams on which clients watch.",
            metrics.watchStreams.load(ordering: .relaxed)
        )
        text.add(
            "etcd_debugging_mvcc_watcher_total",
            .gauge,
            "Watches.",
            metrics.watchers.load(ordering: .relaxed)
        )
        text.add(
            "etcd_debugging_mvcc_slow_watcher_total",
            .gauge,
            "Watches that lag behind what is kept in memory.",
            metrics.slowWatchers.load(ordering: .relaxed)
        )
    }
}
