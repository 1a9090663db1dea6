import Core
import KubernetesAPI

@testable import Scheduler

/// The outcome of a scheduling cycle, in a form that tests can compare.
enum Decision: Equatable {
    case node(String)
    case unschedulable(message: String, plugins: Set<SchedulerPlugin>)

    init(about pod: CoreV1.Pod, in cluster: ClusterState, profile: SchedulingProfile = SchedulingProfile()) {
        var random = SeededGenerator(seed: 1)
        switch cluster.cycle(for: pod, profile: profile).run(random: &random) {
        case .node(let name): self = .node(name)
        case .error(let message): self = .unschedulable(message: message, plugins: [])
        case .unschedulable(let diagnosis):
            self = .unschedulable(message: diagnosis.message, plugins: diagnosis.plugins)
        }
    }

    /// Empty if there is a node.
    var message: String { if case .unschedulable(let message, _) = self { message } else { "" } }
}

extension ClusterState {
    func cycle(for pod: CoreV1.Pod, profile: SchedulingProfile = SchedulingProfile()) -> SchedulingCycle {
        SchedulingCycle(PluginInput(pod: ScheduledPod(pod), cluster: self, profile: profile))
    }
}

extension SchedulerSettings {
    /// A configuration of these lines of YAML, in which no file can be read.
    init(fields: String) throws {
        let text = "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n\(fields)"
        try self.init(yaml: Array(text.utf8)) { _ in throw ExtenderError(description: "no such file") }
    }
}
