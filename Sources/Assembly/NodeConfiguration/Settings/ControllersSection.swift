package import Controllers
package import Settings

/// The settings of kube-controller-manager.
package struct ControllersSection: SettingsSection {
    package static let scope: SettingScope? = .allControlPlanes
    package static let passedBy: String? = NodeSettings.Component.controllerManager.rawValue

    // Kubernetes keeps 12,500, but a single node may hold the containers of all of them.
    @Setting(
        "Number of terminated pods to keep before the oldest are deleted; 0 for no limit.",
        flag: .direct("terminated-pod-gc-threshold"),
        rule: .atLeast(0)
    )
    package var terminatedPodGCThreshold = 1000
    @Setting("Interval at which the node controller checks nodes.", rule: .aboveZero)
    var nodeMonitorPeriod = Duration.seconds(5)
    @Setting("Time without a heartbeat before a node is marked unhealthy.", rule: .aboveZero)
    var nodeMonitorGracePeriod = Duration.seconds(50)
    @Setting("Time without a heartbeat before a new node is marked unhealthy.", rule: .aboveZero)
    var nodeStartupGracePeriod = Duration.seconds(60)
    @Setting("Eviction rate in a healthy zone, in nodes per second.", rule: .atLeast(0)) var nodeEvictionRate = 0.1
    @Setting("Eviction rate in an unhealthy zone, in nodes per second.", rule: .atLeast(0))
    var secondaryNodeEvictionRate = 0.01
    @Setting("Share of NotReady nodes (at least 3 nodes) that makes a zone unhealthy.", rule: .atLeast(0))
    var unhealthyZoneThreshold = 0.55
    @Setting("Node count up to which evictions stop entirely in an unhealthy zone.") var largeClusterSizeThreshold = 50
    @Setting(
        "Interval at which each HorizontalPodAutoscaler is evaluated.",
        flag: "horizontal-pod-autoscaler-sync-period",
        rule: .aboveZero
    )
    var autoscalerSyncPeriod = HorizontalPodAutoscalerController.defaultPeriod

    package init() {}

    /// Copies the settings into the controller manager's configuration.
    package func apply(to configuration: inout ControllerManager.Configuration) {
        configuration.terminatedPodThreshold = self.terminatedPodGCThreshold
        configuration.nodeLifecycle.monitorPeriod = self.nodeMonitorPeriod
        configuration.nodeLifecycle.monitorGracePeriod = self.nodeMonitorGracePeriod
        configuration.nodeLifecycle.startupGracePeriod = self.nodeStartupGracePeriod
        configuration.nodeLifecycle.evictionRate = self.nodeEvictionRate
        configuration.nodeLifecycle.secondaryEvictionRate = self.secondaryNodeEvictionRate
        configuration.nodeLifecycle.unhealthyZoneThreshold = self.unhealthyZoneThreshold
        configuration.nodeLifecycle.largeClusterSizeThreshold = self.largeClusterSizeThreshold
        configuration.autoscalerPeriod = self.autoscalerSyncPeriod
    }
}
