/// The names by which jobs and their pods know each other.
enum JobLabels {
    static let finalizer = "batch.kubernetes.io/job-tracking"
    static let controllerUID = "batch.kubernetes.io/controller-uid"
    static let jobName = "batch.kubernetes.io/job-name"
    static let completionIndex = "batch.kubernetes.io/job-completion-index"
    /// The annotation with the number of earlier failures of the pod's index, under `backoffLimitPerIndex`.
    static let failureCount = "batch.kubernetes.io/job-index-failure-count"
    /// The annotation with the number of the index's earlier failures that the pod failure policy ignored.
    static let ignoredFailureCount = "batch.kubernetes.io/job-index-ignored-failure-count"
    /// The legacy label names without a domain prefix, which old clients select by.
    static let legacyControllerUID = "controller-uid"
    static let legacyJobName = "job-name"
}
