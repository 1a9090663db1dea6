internal import APIServer
internal import Core
internal import KubernetesAPI
internal import Linux
package import Logging
package import NodeConfiguration
internal import NodeState
package import Store
internal import Supervision

/// Turns clients away from a control plane whose disk is full, as long as another one can serve them. It gives up its
/// place in the Service `kubernetes` and the store's leadership, and with that the virtual IP.
package struct FullDiskWatch: Sendable {
    private static let interval = Duration.milliseconds(500)

    let options: ClusterOptions
    let member: StoreMember

    package init(options: ClusterOptions, member: StoreMember) {
        self.options = options
        self.member = member
    }

    /// True if the store has run out of space, or is about to: it writes into space that it reserved earlier, and
    /// notices a full disk only when that is used up.
    package var isFull: Bool {
        let usage = try? LinuxSystemCalls().usage(ofFileSystemAt: ClusterLayout(self.options).store)
        return self.member.isDiskFull || usage?.isFull == true
    }

    /// Runs until the task is cancelled.
    package func run(clock: any WallClock, logger: Logger) async throws {
        while true {
            try await clock.tick(every: Self.interval)
            let others = self.member.members.filter { $0.id != self.member.memberID }.flatMap(\.clientURLs)
            guard !others.isEmpty, self.isFull else { continue }
            logger.error("the store's disk is full: leaving clients to the other control planes")
            await logger.attempt {
                // The request goes through the other members, because this one may be unable to write.
                try await StoreMembership(self.options, logger: logger).withClient(of: others) { store in
                    while self.isFull {
                        await logger.attempt { try await self.withdraw(from: store) }
                        try await clock.tick(every: Self.interval)
                    }
                }
                logger.notice("the store's disk has room again")
            }
        }
    }

    private func withdraw(from store: EtcdStore) async throws {
        // Control planes that are dead or full themselves have no lease, and must not be made the leader.
        let serving = try await ServerLeases(store: store, address: self.options.advertisedAddress).withdraw()
        await self.member.resign { heir in serving.contains { $0.nodeName == heir.name } }
    }
}
