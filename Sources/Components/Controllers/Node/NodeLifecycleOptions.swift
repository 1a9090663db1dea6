/// The node heartbeat grace periods and eviction rates, with the defaults of kube-controller-manager.
package struct NodeLifecycleOptions: Sendable {
    /// Interval between node health checks (`--node-monitor-period`).
    package var monitorPeriod = Duration.seconds(5)
    /// Grace period for a node without heartbeats (`--node-monitor-grace-period`).
    package var monitorGracePeriod = Duration.seconds(50)
    /// Grace period for a new node's first heartbeat (`--node-startup-grace-period`).
    package var startupGracePeriod = Duration.seconds(60)
    /// The number of nodes per second and zone whose pods may be evicted (`--node-eviction-rate`).
    package var evictionRate = 0.1
    /// The eviction rate in an unhealthy zone (`--secondary-node-eviction-rate`).
    package var secondaryEvictionRate = 0.01
    /// The fraction of NotReady nodes that makes a zone unhealthy (`--unhealthy-zone-threshold`).
    package var unhealthyZoneThreshold = 0.55
    /// The node count up to which an unhealthy zone has no evictions at all (`--large-cluster-size-threshold`).
    package var largeClusterSizeThreshold = 50

    /// The defaults.
    package init() {}
}
