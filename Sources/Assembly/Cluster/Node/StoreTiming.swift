package import Store

/// The Raft timing of a store with several members, as etcd's `--heartbeat-interval` and `--election-timeout` give it.
package struct StoreTiming: Hashable, Sendable {
    /// A control plane's default, which elects a new leader within 0.6 to 1.2 seconds. That is quicker than etcd's
    /// default. It is safe because pre-vote keeps a member that was merely slow from disrupting the others.
    static let cluster = StoreTiming()
    /// The longest election timeout that etcd accepts.
    private static let electionMillisecondsMax = 50_000

    private(set) var heartbeatMilliseconds = 100
    private(set) var electionMilliseconds = 600

    private init() {}

    /// Takes both times in milliseconds. Throws `BootstrapError` where etcd refuses them.
    package init(heartbeat: Int, election: Int) throws {
        guard heartbeat > 0, election / 5 >= heartbeat else {
            throw BootstrapError(
                .badOption,
                "--election-timeout[\(election)ms] should be at least as 5 times as "
                    + "--heartbeat-interval[\(heartbeat)ms]"
            )
        }
        guard election <= Self.electionMillisecondsMax else {
            throw BootstrapError(.badOption, "--election-timeout \(election) is above \(Self.electionMillisecondsMax)")
        }
        self.heartbeatMilliseconds = heartbeat
        self.electionMilliseconds = election
    }

    /// Gives a member this timing.
    package func apply(to cluster: inout StoreClusterConfiguration) {
        cluster.heartbeatInterval = .milliseconds(self.heartbeatMilliseconds)
        cluster.electionTimeout = .milliseconds(self.electionMilliseconds)
    }
}
