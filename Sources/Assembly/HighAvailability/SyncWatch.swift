internal import Core
package import NodeState
internal import Reporting
package import Store

/// Tells `martlet status` if the store's syncs are slow, and holds its `Loop` up while one does not end.
package struct SyncWatch: Sendable {
    private let layout: ClusterLayout
    private let member: StoreMember

    package init(_ layout: ClusterLayout, member: StoreMember) {
        self.layout = layout
        self.member = member
    }

    /// Runs until the task is cancelled.
    package func run(clock: any WallClock) async throws {
        let record = FindingRecord(self.layout, .syncs)
        var former: SyncPace?
        while true {
            let pace = self.member.syncPace
            let hangs = pace.pendingWrite != nil && pace.pendingWrite == former?.pendingWrite
            Loop.setBlocker(to: "sync", hangs ? "it waits for the disk of \(self.layout.store)" : nil)
            record.write(pace.slowness.map { [self.finding($0)] } ?? [])
            former = pace
            try await clock.tick(every: LoopTable.interval)
        }
    }

    private func finding(_ duration: Duration) -> Finding {
        Finding(
            .diskSlow,
            "the disk of \(self.layout.store) is slow, and every write to the API waits for it",
            cause: "a sync has taken \(duration.components.seconds) s or more; it should take a few milliseconds",
            steps: [.wait("find the program that keeps the disk busy, or give the store a faster one")]
        )
    }
}
