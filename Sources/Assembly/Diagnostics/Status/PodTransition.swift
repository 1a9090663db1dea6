internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Reporting

/// A passing state of a pod, which only its node can end. It does no I/O.
enum PodTransition: String, CaseIterable {
    /// The node makes the pod's volumes and network, or pulls an image.
    case starting
    /// The pod's grace period is over, and the node has not confirmed its end.
    case ending

    /// The time after which a pod counts as stuck.
    private static let secondsMax: Int64 = 300

    /// Returns a finding for each state in which pods of a node are stuck. Times are seconds since the epoch.
    static func findings(about pods: [CoreV1.Pod], nodeStart: Int64, now: Int64) -> [Finding] {
        Self.allCases.compactMap { transition in
            let stuck = pods.filter { pod in
                transition.beginning(for: pod).map { now &- max($0, nodeStart) > Self.secondsMax } ?? false
            }
            guard let first = stuck.first?.metadata else { return nil }
            let names = stuck.map { "\(ObjectKey($0.metadata))" }.abridged
            let subject = stuck.count == 1 ? "the pod \(names) has" : "the pods \(names) have"
            return Finding(
                .podStuck,
                "\(subject) been \(transition) for more than \(Self.secondsMax / 60) minutes",
                remedy: "`mctl why pod/\(first.name) -n \(first.namespace)` names the cause"
            )
        }
    }

    /// Returns the time at which a pod has entered this state; nil if it is not in it.
    private func beginning(for pod: CoreV1.Pod) -> Int64? {
        let deletion = pod.metadata.deletionTimestamp
        switch self {
        case .ending:
            // The node confirms by a deletion without a grace period. Only finalizers keep the pod after that.
            return pod.metadata.deletionGracePeriodSeconds == 0 ? nil : deletion?.seconds
        case .starting:
            guard deletion == nil, pod.status.phase == .pending else { return nil }
            let preparing = pod.status.initContainerStatuses
            let sidecars = Set(pod.spec.initContainers.filter(\.isSidecar).map(\.name))
            let finished = preparing.prefix {
                $0.state.terminated?.exitCode == 0 || sidecars.contains($0.name) && $0.started == true
            }
            let others = pod.status.containerStatuses.filter { $0.state.waiting != nil }
            // Any other reason, such as ErrImagePull, is the node's answer, which the pod's owner sees.
            let isUnanswered = (Array(preparing.dropFirst(finished.count)) + others).allSatisfy {
                ["ContainerCreating", "PodInitializing"].contains($0.state.waiting?.reason)
            }
            let scheduling = pod.status.condition(.podScheduled)?.lastTransitionTime
            let preparation = finished.last.flatMap { $0.state.terminated?.finishedAt ?? $0.state.running?.startedAt }
            // A sidecar may have taken long to pass its startup probe.
            let initialized = preparing.isEmpty ? nil : pod.status.condition(.initialized)
            let initialization = initialized?.status == .true ? initialized?.lastTransitionTime : nil
            let lastStep = initialization ?? preparation ?? scheduling ?? pod.metadata.creationTimestamp
            return isUnanswered ? lastStep.seconds : nil
        }
    }
}
