internal import Core
internal import KubernetesAPI

/// Decides how much of a cgroup's memory is protected from reclaim, and above which usage it is throttled (KEP-2570).
/// Only cgroup v2 can do either. Pure.
struct MemoryQoS: Hashable, Sendable {
    /// The values for one cgroup. The defaults are those of a new one.
    struct Levels: Hashable, Sendable {
        /// The memory that is never reclaimed.
        var minBytes: Int64 = 0
        /// The memory that is reclaimed only if there is no other.
        var lowBytes: Int64 = 0
        /// The usage above which the cgroup is throttled; -1 for none.
        var highBytes: Int64 = -1

        /// Returns the files to pass to the runtime for a container. A default is passed only to replace another
        /// value, so that a node without these settings asks nothing new of its OCI runtime.
        /// - Parameter present: the files that the container was given before.
        func files(replacing present: [String: String] = [:]) -> [String: String] {
            let defaults = Levels().allFiles
            return self.allFiles.filter { name, value in
                value != defaults[name] || (present[name] ?? value) != value
            }
        }

        private var allFiles: [String: String] {
            [
                "memory.min": "\(self.minBytes)", "memory.low": "\(self.lowBytes)",
                "memory.high": self.highBytes < 0 ? "max" : "\(self.highBytes)",
            ]
        }
    }

    /// More memory than any machine has, and little enough to convert to an integer.
    private static let bytesMax = Double(1 << 62)

    var throttlingFactor: Double?
    var reservation = MemoryReservation.none
    /// The node's allocatable memory, which stands in for the limit of a container that has none.
    var allocatableBytes: Int64
    var pageBytes: Int64 = 4096

    func levels(of container: CoreV1.Container, in pod: CoreV1.Pod) -> Levels {
        let request = container.resources.requests["memory"]?.amount.value ?? 0
        let limit = container.resources.limits["memory"]?.amount.value ?? 0
        var levels = self.protection(of: request, in: pod)
        if limit > 0 {
            levels.highBytes = self.threshold(request: request, limit: limit)
        } else if pod.spec.resources?.limits["memory"]?.amount.isZero ?? true {
            // Under a limit of the pod, the pod's cgroup throttles the container instead.
            levels.highBytes = self.threshold(request: request, limit: self.allocatableBytes)
        }
        return levels
    }

    /// Returns the levels of a pod's own cgroup, which throttles only if the pod has resources of its own.
    func levels(of pod: CoreV1.Pod) -> Levels {
        let request = PodResources.requests(of: pod.spec)["memory"]?.value ?? 0
        var levels = self.protection(of: request, in: pod)
        if pod.spec.hasPodLevelResources, let limit = pod.spec.enforcedLimits["memory"]?.value {
            levels.highBytes = self.threshold(request: request, limit: limit)
        }
        return levels
    }

    private func protection(of request: Int64, in pod: CoreV1.Pod) -> Levels {
        guard self.reservation == .tiered, request > 0 else { return Levels() }
        return CoreV1.PodQOSClass.of(pod) == .guaranteed ? Levels(minBytes: request) : Levels(lowBytes: request)
    }

    /// Returns the usage at which throttling starts, in whole pages; -1 if that would not be above the request.
    private func threshold(request: Int64, limit: Int64) -> Int64 {
        guard let factor = self.throttlingFactor, request >= 0, limit > request else { return -1 }
        let exact = Double(request) + Double(limit - request) * factor
        let bytes = Int64(min(exact, Self.bytesMax)) / self.pageBytes * self.pageBytes
        return bytes > request ? bytes : -1
    }
}

extension CgroupSettings {
    /// Sets all three levels, so that none of an earlier configuration is left.
    mutating func apply(_ levels: MemoryQoS.Levels) {
        self.memoryMinBytes = levels.minBytes
        self.memoryLowBytes = levels.lowBytes
        self.memoryHighBytes = levels.highBytes
    }
}
