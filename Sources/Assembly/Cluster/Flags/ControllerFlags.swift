internal import ArgumentParser
package import Controllers
internal import Core

/// The kube-controller-manager flags for unresponsive nodes and for autoscalers.
package struct ControllerFlags: ParsableArguments {
    @Option(help: "Interval at which the node controller checks nodes.") var nodeMonitorPeriod = "5s"
    @Option(help: "Time without a heartbeat before a node is marked unhealthy.") var nodeMonitorGracePeriod = "50s"
    @Option(help: "Time without a heartbeat before a new node is marked unhealthy.")
    var nodeStartupGracePeriod = "1m0s"
    @Option(help: "Eviction rate in a healthy zone, in nodes per second.") var nodeEvictionRate = 0.1
    @Option(help: "Eviction rate in an unhealthy zone, in nodes per second.") var secondaryNodeEvictionRate = 0.01
    @Option(help: "Share of NotReady nodes (at least 3 nodes) that makes a zone unhealthy.")
    var unhealthyZoneThreshold = 0.55
    @Option(help: "Node count up to which evictions stop entirely in an unhealthy zone.")
    var largeClusterSizeThreshold = 50
    @Option(help: "Interval at which each HorizontalPodAutoscaler is evaluated.")
    var horizontalPodAutoscalerSyncPeriod = "\(HorizontalPodAutoscalerController.defaultPeriod.components.seconds)s"

    /// Creates the flags for the argument parser to fill in.
    package init() {}

    /// Sets the controllers' options. Throws `BootstrapError` for a value that is not allowed.
    package func apply(to configuration: inout ControllerManager.Configuration) throws {
        configuration.nodeLifecycle = try self.nodeLifecycle()
        configuration.autoscalerPeriod = try self.autoscalerPeriod()
    }

    /// Throws `BootstrapError` for a value that is not allowed.
    func check() throws {
        _ = try self.nodeLifecycle()
        _ = try self.autoscalerPeriod()
    }

    private func autoscalerPeriod() throws -> Duration {
        try Self.duration(self.horizontalPodAutoscalerSyncPeriod, flag: "--horizontal-pod-autoscaler-sync-period")
    }

    private func nodeLifecycle() throws -> NodeLifecycleOptions {
        var options = NodeLifecycleOptions()
        options.monitorPeriod = try Self.duration(self.nodeMonitorPeriod, flag: "--node-monitor-period")
        options.monitorGracePeriod = try Self.duration(
            self.nodeMonitorGracePeriod,
            flag: "--node-monitor-grace-period"
        )
        options.startupGracePeriod = try Self.duration(
            self.nodeStartupGracePeriod,
            flag: "--node-startup-grace-period"
        )
        for (rate, flag) in [
            (self.nodeEvictionRate, "--node-eviction-rate"),
            (self.secondaryNodeEvictionRate, "--secondary-node-eviction-rate"),
            (self.unhealthyZoneThreshold, "--unhealthy-zone-threshold"),
        ] where !(rate >= 0) {
            throw BootstrapError(.badOption, "\(flag): \(rate) must not be negative")
        }
        options.evictionRate = self.nodeEvictionRate
        options.secondaryEvictionRate = self.secondaryNodeEvictionRate
        options.unhealthyZoneThreshold = self.unhealthyZoneThreshold
        options.largeClusterSizeThreshold = self.largeClusterSizeThreshold
        return options
    }

    /// Parses the value of a flag as a duration such as `40s`. The error names the flag.
    package static func duration(_ text: String, flag: String) throws -> Duration {
        guard let nanoseconds = DurationText.decode(text), nanoseconds > 0 else {
            throw BootstrapError(.badOption, "\(flag): \"\(text)\" must be a duration above zero, like 1m30s")
        }
        return .nanoseconds(nanoseconds)
    }
}
