/// The node heartbeat grace periods and eviction rates, with the defaults of kube-controller-manager.
package struct NodeLifecycleOptions: Sendable {
    /// Interval between node health checks (`--node-monitor-period`).
    package var monitorPeriod = Duration.seconds(5)
    /// Grace period for a node without heartbeats (`--node-monitor-grace-period`).
    package var monitorGracePeriod = Duration.seconds(50)
    /// Grace period for a new node's first heartbeat (`--node-startup-grace-period`).
    package var startupGracePeriod = Duration.seconds(60)
    /// Nodes of a zone that may lose their pods in a second (`--node-eviction-rate`).
    package var evictionRate = 0.1
    /// The same of a zone where many nodes are not ready (`--secondary-node-eviction-rate`).
    package var secondaryEvictionRate = 0.01
    /// The part of a zone's nodes that is many (`--unhealthy-zone-threshold`).
    package var unhealthyZoneThreshold = 0.55
    /// Up to so many nodes, none of such a zone loses its pods (`--large-cluster-size-threshold`).
    package var largeClusterSizeThreshold = 50

    /// The defaults.
    package init() {}
}
