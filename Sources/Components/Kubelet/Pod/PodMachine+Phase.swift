internal import Core

extension PodMachine {
    /// The pod worker's phase, which only advances: running → terminating → terminated → finished.
    ///
    /// It is not `status.phase`: a pod that is Pending there is running here.
    enum Phase: Sendable {
        /// Containers are started, probed and restarted.
        case running
        /// Containers are being stopped: the pod is deleted, gone, complete or failed.
        case terminating(Termination, Failure?)
        /// The status is final, and what it reports on is being removed.
        case terminated(Termination, Cleanup)
        /// The pod no longer exists for the kubelet; its runner may end.
        case finished

        var isRunning: Bool { if case .running = self { true } else { false } }

        var termination: Termination? {
            switch self {
            case .running, .finished: nil
            case .terminating(let termination, _), .terminated(let termination, _): termination
            }
        }

        var failure: Failure? { if case .terminating(_, let failure) = self { failure } else { nil } }

        var cleanup: Cleanup? { if case .terminated(_, let cleanup) = self { cleanup } else { nil } }

        /// Begins the termination unless it has already begun, so the first cause is kept.
        mutating func terminate(failure: Failure? = nil, graceMax: Duration? = nil) {
            if self.isRunning { self = .terminating(Termination(graceMax: graceMax), failure) }
        }

        /// Marks the pod as deleted, so that everything that belongs to it is removed.
        mutating func delete() {
            self.terminate()
            self.updateTermination { $0.isDeleted = true }
        }

        /// Lowers the limit on the grace period of a pod that is terminating.
        mutating func limitGrace(to limit: Duration) {
            self.updateTermination { $0.graceMax = min($0.graceMax ?? limit, limit) }
        }

        /// Moves the end of the containers' shared grace period to `wanted` if that is earlier, and returns the end.
        mutating func shortenGrace(to wanted: Instant) -> Instant {
            let deadline = min(self.termination?.deadline ?? wanted, wanted)
            self.updateTermination { $0.deadline = deadline }
            return deadline
        }

        /// Takes a pod whose containers have ended to a step of the clean-up.
        mutating func advance(to cleanup: Cleanup) {
            guard let termination = self.termination else { preconditionFailure("clean-up \(cleanup) while \(self)") }
            self = .terminated(termination, cleanup)
        }

        private mutating func updateTermination(_ change: (inout Termination) -> Void) {
            switch self {
            case .running, .finished: break
            case .terminating(var termination, let failure):
                change(&termination)
                self = .terminating(termination, failure)
            case .terminated(var termination, let cleanup):
                change(&termination)
                self = .terminated(termination, cleanup)
            }
        }
    }

    /// The parameters of a pod's termination.
    struct Termination: Sendable {
        /// The pod's object is deleted or gone. Otherwise the pod keeps its exited containers and their logs.
        var isDeleted = false
        /// The limit that an eviction or a shutdown puts on the grace period.
        var graceMax: Duration?
        /// The end of the grace period; nil until the runtime is first queried.
        var deadline: Instant?
    }

    /// The reason for which a pod becomes Failed, however its containers exit.
    struct Failure: Sendable {
        var reason: WaitingReason
        /// Admission refused the pod.
        var isRejection = false
        /// The final status has the DisruptionTarget condition.
        var isDisruption = false
    }

    /// The steps of removing a deleted pod, in order. One that fails leads back to the first.
    enum Cleanup: Hashable, Sendable {
        case pending(retryAt: Instant?)
        case removingFromRuntime, unmounting, deleting

        var isUnderWay: Bool { if case .pending = self { false } else { true } }
    }
}
