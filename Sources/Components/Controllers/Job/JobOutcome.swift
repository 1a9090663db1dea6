internal import Core
internal import KubernetesAPI

/// A Job's final outcome, once decided.
struct JobOutcome: Hashable {
    var isSuccess: Bool
    var reason: String
    var message: String

    static let completed = JobOutcome(
        isSuccess: true,
        reason: "CompletionsReached",
        message: "Reached expected number of succeeded pods"
    )
    static let backoffLimitExceeded = JobOutcome(
        isSuccess: false,
        reason: "BackoffLimitExceeded",
        message: "Job has reached the specified backoff limit"
    )
    static let deadlineExceeded = JobOutcome(
        isSuccess: false,
        reason: "DeadlineExceeded",
        message: "Job was active longer than specified deadline"
    )
    static let maxFailedIndexesExceeded = JobOutcome(
        isSuccess: false,
        reason: "MaxFailedIndexesExceeded",
        message: "Job has exceeded the specified maximal number of failed indexes"
    )
    static let failedIndexes = JobOutcome(
        isSuccess: false,
        reason: "FailedIndexes",
        message: "Job has failed indexes"
    )

    /// The type of the interim condition that announces the outcome while pods are still terminating.
    var interimType: BatchV1.JobConditionType { self.isSuccess ? .successCriteriaMet : .failureTarget }
    /// The condition that says that the job is over.
    var finalType: BatchV1.JobConditionType { self.isSuccess ? .complete : .failed }

    init(isSuccess: Bool, reason: String, message: String) {
        self.isSuccess = isSuccess
        self.reason = reason
        self.message = message
    }

    /// The outcome already recorded in the Job's conditions.
    init?(decided status: BatchV1.JobStatus) {
        for (type, isSuccess) in [(BatchV1.JobConditionType.successCriteriaMet, true), (.failureTarget, false)] {
            guard let condition = status.conditions.first(where: { $0.type == type && $0.status == .true }) else {
                continue
            }
            self.init(isSuccess: isSuccess, reason: condition.reason, message: condition.message)
            return
        }
        return nil
    }
}
