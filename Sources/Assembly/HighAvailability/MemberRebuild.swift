package import ClusterPKI
internal import Core
internal import Linux
package import Logging
internal import Node
internal import NodeConfiguration
internal import NodeState
package import Store
internal import Supervision

/// Replaces a control plane's damaged store by a copy from the other members.
///
/// A member that has lost a part of its log may have promised votes and entries that it no longer knows of, so it must
/// never come back under its ID. The others remove it, and it joins as a learner with a new one (Ongaro's dissertation,
/// §3.8). Nothing that was acknowledged is lost, since the others' majority overlaps each earlier quorum in a member
/// that is not this one.
package struct MemberRebuild: Sendable {
    /// The least time between two rebuilds. Each sets a store aside, and a failing disk would fill up with those.
    private static let pauseSeconds: Int64 = 3600
    /// The time that the others get to elect a leader, as they must if all have just been started.
    private static let timeout = Duration.seconds(15)

    let identity: ClusterIdentity
    let clock: any WallClock
    let logger: Logger

    package init(identity: ClusterIdentity, clock: any WallClock, logger: Logger) {
        self.identity = identity
        self.clock = clock
        self.logger = logger
    }

    private var record: StoreRecord { StoreRecord(ClusterLayout(self.identity.options)) }

    /// Returns the member through which a rebuild is safe; nil if there is none. It does no I/O.
    static func sponsor(among others: [MemberReport], clusterID: UInt64?) -> MemberReport? {
        let sound = others.filter { $0.isSound && !$0.isLearner && $0.clusterID == clusterID }
        let voters = others.count { !$0.isLearner } + 1
        return sound.count * 2 > voters ? sound.first(where: \.knowsLeader) : nil
    }

    /// The same, if the disk has room for the state as it arrives and as it is installed, beside the damaged store.
    private func sponsor(among others: [MemberReport]) -> MemberReport? {
        guard let sponsor = Self.sponsor(among: others, clusterID: self.record.clusterID),
            let disk = try? LinuxSystemCalls().usage(ofFileSystemAt: ClusterLayout(self.identity.options).store),
            disk.availableBytes > StoreRoom.bytesMin
        else { return nil }
        let room = disk.availableBytes - StoreRoom.bytesMin
        return room / 2 > UInt64(clamping: sponsor.sizeBytes ?? 0) ? sponsor : nil
    }

    private func askOthers() async -> [MemberReport] {
        await StoreMembership.askOthers(of: self.identity.options, logger: self.logger)
    }

    /// False if the store has no peers, or was rebuilt a short time ago.
    private var isAllowed: Bool {
        guard !ClusterLayout(self.identity.options).otherMembers.readOrEmpty().isEmpty else { return false }
        let age = self.record.rebuiltAt.map { self.clock.now().secondsSinceEpoch &- $0 }
        return age.map { $0.magnitude > Self.pauseSeconds } ?? true
    }

    /// Rebuilds the store, which must be closed. Returns false, and changes nothing, if that is not safe.
    package func run(because cause: String) async throws -> Bool {
        guard self.isAllowed else { return false }
        let membership = try StoreMembership(self.identity.options, logger: self.logger)
        return try await becomesTrue(within: Self.timeout, every: .milliseconds(500), clock: self.clock) {
            let sponsor = self.sponsor(among: await self.askOthers())
            guard let url = membership.othersIfKnown.first(where: { $0.name == sponsor?.name })?.url else {
                return false
            }
            self.logger.error(
                "the store is damaged: setting it aside, and copying that of the other control planes",
                metadata: [LogKey.error: "\(cause)"]
            )
            // An attempt that fails counts too.
            try self.record.noteRebuild(at: self.clock.now())
            try await withStepTimeout("the store at \(url)") {
                try await membership.join(at: url, identity: self.identity)
            }
            return true
        }
    }

    /// Watches a running member, until the task is cancelled. While it has damaged values, it hands the leadership, and
    /// with that the virtual IP, to a sound member.
    /// - Throws: `StoreFailure` as soon as such a member can be rebuilt.
    package func watch(_ member: StoreMember) async throws {
        while true {
            try await self.clock.tick(every: NodeContext.followInterval)
            if member.damagedKeys.isEmpty { continue }
            let others = await self.askOthers()
            let sound = others.filter(\.isSound).map(\.name)
            await member.resign { sound.contains($0.name) }
            guard self.isAllowed, self.sponsor(among: others) != nil else { continue }
            throw StoreFailure.damaged("values in its state fail their checksums")
        }
    }
}
