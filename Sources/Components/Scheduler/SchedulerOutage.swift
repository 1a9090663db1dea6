internal import KubernetesClient

/// Notices that the API server fails the bindings, or an extender the questions, and none succeeds. It does no I/O.
struct SchedulerOutage {
    var bindings = WriteOutage<ObjectKey>()
    var extenders = WriteOutage<ObjectKey>()

    /// The error for which a pod waits; nil without an outage.
    var cause: String? { self.bindings.cause ?? self.extenders.cause }

    /// Forgets the errors of a pod that now waits for something else, such as room or a volume.
    mutating func begin(_ step: SchedulerMachine.Step) {
        switch step {
        case .report(let pod, _, _), .preempt(let pod, _, _, _), .bindVolumes(let pod, _, _):
            self.forget { $0 == pod.key }
        case .bind, .reserveClaims, .releaseClaim, .consultExtenders, .vetPreemption, .reportError, .wait, .idle:
            break
        }
    }

    /// Forgets the errors of the pods that wait no longer.
    mutating func forget(where isOver: (ObjectKey) -> Bool) {
        if let key = self.bindings.key, isOver(key) { self.bindings.succeeded(key) }
        if let key = self.extenders.key, isOver(key) { self.extenders.succeeded(key) }
    }
}
