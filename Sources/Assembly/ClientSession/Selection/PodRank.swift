internal import Core
internal import KubernetesAPI

/// A pod's rank among those of one workload: the greater, the better suited.
package struct PodRank: Comparable {
    /// The purpose for which a pod is selected.
    package enum Purpose: Sendable {
        /// To run something in it or to connect to it.
        case attaching
        /// To read what it has written.
        case logs
    }

    private var parts: [Int64]

    init(_ pod: CoreV1.Pod, for purpose: Purpose) {
        let ready = pod.status.condition(.ready).flatMap { $0.status == .true ? $0 : nil }
        let restarts = pod.status.containerStatuses.map { Int64($0.restartCount) }.max() ?? 0
        self.parts = [
            pod.spec.nodeName.isEmpty ? 0 : 1,
            Self.phase(pod.status.phase, for: purpose),
            ready == nil ? 0 : 1,
            // A terminating pod stays ready for its grace period. Its logs are as good as any.
            purpose == .logs ? .max : pod.metadata.deletionTimestamp?.instant.nanosecondsSinceEpoch ?? .max,
            // A pod that has been ready for longer ranks higher, as does an older one.
            Self.age(ready?.lastTransitionTime),
            purpose == .logs ? restarts : -restarts,
            Self.age(pod.metadata.creationTimestamp),
        ]
    }

    package static func < (left: PodRank, right: PodRank) -> Bool { left.parts.lexicographicallyPrecedes(right.parts) }

    /// Ranks a phase. Terminated pods rank like running ones for logs, and like pending ones otherwise.
    private static func phase(_ phase: CoreV1.PodPhase, for purpose: Purpose) -> Int64 {
        switch phase {
        case .running: 2
        case .unknown: 1
        case .pending: 0
        default: purpose == .logs ? 2 : 0
        }
    }

    private static func age(_ time: MetaV1.Time?) -> Int64 {
        guard let time, !time.isUnset else { return .min }
        return -time.instant.nanosecondsSinceEpoch
    }
}
