internal import Core
internal import KubernetesAPI

/// The order in which pods are stopped at node shutdown, and what becomes of each. Pure.
///
/// The periods follow each other, lowest priority first. Within one, the pods with preStop hooks go first, so that the
/// hooks can still reach the other pods.
struct ShutdownPlan: Equatable {
    static let reason = "Terminated"
    static let message = "Pod was terminated in response to imminent node shutdown."

    /// The state in which a pod is left once its containers have stopped.
    enum Fate {
        /// The pod stays, and its containers start again after the boot.
        case resumed
        /// The pod is deleted, so that its controller replaces it on another node.
        case replaced
        /// The pod becomes Failed, as in Kubernetes, so that an exit code of 0 does not pass for finished work.
        case failed
    }

    /// One pod's part in the plan.
    struct Stop: Equatable {
        var uid: String
        /// The pod's own grace period, or the shutdown period if that is shorter.
        var grace: Duration
        var hasHook: Bool
        var fate: Fate
    }

    /// The pods of one period.
    struct Step: Equatable {
        var stops: [Stop]
        /// The timeout for all of these pods to stop.
        var limit: Duration

        /// Returns the stops that must have begun. A pod waits for the others' hooks only while its grace period fits.
        func due(after elapsed: Duration, areHooksOver: Bool) -> [Stop] {
            self.stops.filter { $0.hasHook || areHooksOver || elapsed + $0.grace >= self.limit }
        }
    }

    let steps: [Step]

    /// - Parameters:
    ///   - periods: by strictly ascending priority. Pods below the lowest priority belong to the first period.
    ///   - hasOtherNodes: false if a replacement for a pod could only run on this node again.
    init(_ pods: [CoreV1.Pod], _ periods: [ShutdownPeriod], hasOtherNodes: Bool) {
        var steps = periods.map { Step(stops: [], limit: $0.duration) }
        for pod in pods where !pod.status.isOver && !periods.isEmpty {
            let index = periods.lastIndex { $0.priority <= pod.spec.priority ?? 0 } ?? 0
            let wanted = Duration.wished(seconds: pod.spec.terminationGracePeriodSeconds ?? 30)
            steps[index].stops.append(
                Stop(
                    uid: pod.metadata.uid,
                    grace: min(wanted, periods[index].duration),
                    hasHook: (pod.spec.containers + pod.spec.initContainers).contains { $0.lifecycle?.preStop != nil },
                    fate: Self.fate(of: pod, hasOtherNodes: hasOtherNodes)
                )
            )
        }
        self.steps = steps.filter { !$0.stops.isEmpty }
    }

    private static func fate(of pod: CoreV1.Pod, hasOtherNodes: Bool) -> Fate {
        let controller = pod.metadata.ownerReferences.first { $0.controller == true }?.kind
        switch pod.spec.restartPolicy {
        case .never, .onFailure: return .failed
        default:
            // Nothing is known of how other controllers take the loss of a pod.
            let isReplaceable = ["ReplicaSet", "ReplicationController", "StatefulSet"].contains(controller)
            return hasOtherNodes && isReplaceable ? .replaced : .resumed
        }
    }
}
