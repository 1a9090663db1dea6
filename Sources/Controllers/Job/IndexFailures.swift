internal import KubernetesAPI
internal import Wire

/// The failure counts of a Job's completion index before a pod, from the pod's annotations.
struct IndexFailures: Hashable {
    /// Those that count towards the limit of the index.
    var counted = 0
    /// Those that the job's pod failure policy ignores.
    var ignored = 0

    var total: Int { self.counted + self.ignored }
}

extension CoreV1.Pod {
    var indexFailures: IndexFailures {
        get {
            func count(_ name: String) -> Int { Int(Int32(self.metadata.annotations[name] ?? "") ?? 0) }
            return IndexFailures(
                counted: max(0, count(JobLabels.failureCount)),
                ignored: max(0, count(JobLabels.ignoredFailureCount))
            )
        }
        set {
            self.metadata.annotations[JobLabels.failureCount] = String(newValue.counted)
            if newValue.ignored > 0 {
                self.metadata.annotations[JobLabels.ignoredFailureCount] = String(newValue.ignored)
            }
        }
    }
}
