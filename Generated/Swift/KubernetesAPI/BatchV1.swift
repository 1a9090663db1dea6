// Made by protoc-gen-martlet from kubernetes/batch/v1.proto. Do not edit.
package import Wire

/// The messages of k8s.io.api.batch.v1.
@usableFromInline package enum BatchV1 {}

extension BatchV1 {
    /// The values of `CronJobSpec.concurrencyPolicy`.
    @usableFromInline package struct ConcurrencyPolicy: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var allow: Self { Self(rawValue: "Allow") }
        @inlinable package static var forbid: Self { Self(rawValue: "Forbid") }
        @inlinable package static var replace: Self { Self(rawValue: "Replace") }
    }

    /// The values of `JobCondition.type`.
    @usableFromInline package struct JobConditionType: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var suspended: Self { Self(rawValue: "Suspended") }
        @inlinable package static var complete: Self { Self(rawValue: "Complete") }
        @inlinable package static var failed: Self { Self(rawValue: "Failed") }
        @inlinable package static var failureTarget: Self { Self(rawValue: "FailureTarget") }
        @inlinable package static var successCriteriaMet: Self { Self(rawValue: "SuccessCriteriaMet") }
    }

    /// The values of `JobSpec.completionMode`.
    @usableFromInline package struct CompletionMode: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var nonIndexed: Self { Self(rawValue: "NonIndexed") }
        @inlinable package static var indexed: Self { Self(rawValue: "Indexed") }
    }

    /// The values of `JobSpec.podReplacementPolicy`.
    @usableFromInline package struct PodReplacementPolicy: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var terminatingOrFailed: Self { Self(rawValue: "TerminatingOrFailed") }
        @inlinable package static var failed: Self { Self(rawValue: "Failed") }
    }

    /// The values of `PodFailurePolicyRule.action`.
    @usableFromInline package struct PodFailurePolicyAction: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var failJob: Self { Self(rawValue: "FailJob") }
        @inlinable package static var failIndex: Self { Self(rawValue: "FailIndex") }
        @inlinable package static var ignore: Self { Self(rawValue: "Ignore") }
        @inlinable package static var count: Self { Self(rawValue: "Count") }
    }

    /// Starts Jobs at set times.
    ///
    /// k8s.io.api.batch.v1.CronJob
    package struct CronJob: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1047) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// When Jobs start, and what they are.
        package var spec: BatchV1.CronJobSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Which Jobs run, and when the last ones did.
        package var status: BatchV1.CronJobStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// A list of CronJob objects.
    ///
    /// k8s.io.api.batch.v1.CronJobList
    package struct CronJobList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1048) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [BatchV1.CronJob] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// When Jobs start, and what they are.
    ///
    /// k8s.io.api.batch.v1.CronJobSpec
    package struct CronJobSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1049) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The times, in the form of cron: minute, hour, day of month, month, day of week.
        package var schedule: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// How many seconds late a Job may still start. Later ones are left out. No limit by default.
        package var startingDeadlineSeconds: Int64? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// What to do when the last Job still runs: Allow, the default, starts another; Forbid does not; Replace ends
        /// the last one.
        package var concurrencyPolicy: BatchV1.ConcurrencyPolicy {
            get { BatchV1.ConcurrencyPolicy(rawValue: self.underlying[3]) }
            set { self.underlying[3] = newValue.rawValue }
        }
        /// Holds further starts. Running Jobs are not touched. false by default.
        package var suspend: Bool? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// What the Jobs are made from.
        package var jobTemplate: BatchV1.JobTemplateSpec {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// How many Jobs that succeeded are kept. 3 by default.
        package var successfulJobsHistoryLimit: Int32? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
        /// How many Jobs that failed are kept. 1 by default.
        package var failedJobsHistoryLimit: Int32? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
        /// The time zone of the schedule, such as Europe/Berlin. The controller's own by default.
        package var timeZone: String? {
            get { self.underlying[optional: 8] }
            set { self.underlying[optional: 8] = newValue }
        }
    }

    /// How a CronJob goes.
    ///
    /// k8s.io.api.batch.v1.CronJobStatus
    package struct CronJobStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1050) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The Jobs that run.
        package var active: [CoreV1.ObjectReference] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// When a Job started last.
        package var lastScheduleTime: MetaV1.Time? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// When a Job succeeded last.
        package var lastSuccessfulTime: MetaV1.Time? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
    }

    /// Runs pods until enough of them have succeeded.
    ///
    /// k8s.io.api.batch.v1.Job
    package struct Job: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1051) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The pods that are wanted, and how often they may fail.
        package var spec: BatchV1.JobSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// How many pods run, and how many succeeded or failed.
        package var status: BatchV1.JobStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// One observation about the state of a Job.
    ///
    /// k8s.io.api.batch.v1.JobCondition
    package struct JobCondition: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1052) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// What the condition is about. There is at most one condition of each type.
        package var type: BatchV1.JobConditionType {
            get { BatchV1.JobConditionType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// Whether the condition holds: True, False or Unknown.
        package var status: MetaV1.ConditionStatus {
            get { MetaV1.ConditionStatus(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// When the condition was last checked.
        package var lastProbeTime: MetaV1.Time {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// When status last changed.
        package var lastTransitionTime: MetaV1.Time {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// One word in CamelCase, for programs, on why the condition has its status.
        package var reason: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// A sentence, for people, on why the condition has its status.
        package var message: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
    }

    /// A list of Job objects.
    ///
    /// k8s.io.api.batch.v1.JobList
    package struct JobList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1053) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [BatchV1.Job] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// The pods that a Job wants.
    ///
    /// k8s.io.api.batch.v1.JobSpec
    package struct JobSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1054) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// How many pods run at once at most. 1 by default.
        package var parallelism: Int32? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// How many pods must succeed. When not set, the success of any one is enough once all have ended. 1 by
        /// default, if parallelism is not set either.
        package var completions: Int32? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// How many seconds the Job may run in all. After that it has failed. No limit by default.
        package var activeDeadlineSeconds: Int64? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// Which pods belong to the Job. Chosen by the server, and better left to it.
        package var selector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// Whether selector was written by hand. false by default.
        package var manualSelector: Bool? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// What the pods are made from. restartPolicy must be Never or OnFailure.
        package var template: CoreV1.PodTemplateSpec {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// How many failures are made up for by new pods. After one more the Job has failed. 6 by default.
        package var backoffLimit: Int32? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
        /// How many seconds after its end the Job is deleted. Never by default.
        package var ttlSecondsAfterFinished: Int32? {
            get { self.underlying[optional: 8] }
            set { self.underlying[optional: 8] = newValue }
        }
        /// NonIndexed, the default, counts successes. Indexed gives each pod a number and wants one success of each.
        package var completionMode: BatchV1.CompletionMode? {
            get { self.underlying[optional: 9].map(BatchV1.CompletionMode.init(rawValue:)) }
            set { self.underlying[optional: 9] = newValue?.rawValue }
        }
        /// Ends all pods and starts none until it is false again. false by default.
        package var suspend: Bool? {
            get { self.underlying[optional: 10] }
            set { self.underlying[optional: 10] = newValue }
        }
        /// What to make of failures, by exit status or condition. backoffLimit counts them all when not set.
        package var podFailurePolicy: BatchV1.PodFailurePolicy? {
            get { self.underlying[optional: 11] }
            set { self.underlying[optional: 11] = newValue }
        }
        /// The same for each index by itself. Only with completionMode Indexed and restartPolicy Never.
        package var backoffLimitPerIndex: Int32? {
            get { self.underlying[optional: 12] }
            set { self.underlying[optional: 12] = newValue }
        }
        /// How many indexes may fail until the whole Job has. No limit by default. Only with backoffLimitPerIndex.
        package var maxFailedIndexes: Int32? {
            get { self.underlying[optional: 13] }
            set { self.underlying[optional: 13] = newValue }
        }
        /// TerminatingOrFailed makes up for a pod as soon as it is ending, Failed only when it has failed.
        /// TerminatingOrFailed by default; Failed with podFailurePolicy.
        package var podReplacementPolicy: BatchV1.PodReplacementPolicy? {
            get { self.underlying[optional: 14].map(BatchV1.PodReplacementPolicy.init(rawValue:)) }
            set { self.underlying[optional: 14] = newValue?.rawValue }
        }
        /// The controller in charge, when it is not the built-in one. It cannot be changed.
        package var managedBy: String? {
            get { self.underlying[optional: 15] }
            set { self.underlying[optional: 15] = newValue }
        }
        /// When the Job has succeeded already before all indexes have. Only with completionMode Indexed.
        package var successPolicy: BatchV1.SuccessPolicy? {
            get { self.underlying[optional: 16] }
            set { self.underlying[optional: 16] = newValue }
        }
    }

    /// How far a Job has got.
    ///
    /// k8s.io.api.batch.v1.JobStatus
    package struct JobStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1055) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The latest observations of the object's state, one of each type.
        package var conditions: [BatchV1.JobCondition] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// When the Job started. Set anew when it goes on after suspend.
        package var startTime: MetaV1.Time? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// When the Job succeeded.
        package var completionTime: MetaV1.Time? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// Pods that run or wait, and are not ending.
        package var active: Int32 {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// Pods that succeeded.
        package var succeeded: Int32 {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// Pods that failed.
        package var failed: Int32 {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// The indexes that succeeded, such as 1,3-5,7.
        package var completedIndexes: String {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        /// Pods that have ended but are not in the counts yet.
        package var uncountedTerminatedPods: BatchV1.UncountedTerminatedPods? {
            get { self.underlying[optional: 8] }
            set { self.underlying[optional: 8] = newValue }
        }
        /// Pods that are ready.
        package var ready: Int32? {
            get { self.underlying[optional: 9] }
            set { self.underlying[optional: 9] = newValue }
        }
        /// The indexes that failed, in the same form.
        package var failedIndexes: String? {
            get { self.underlying[optional: 10] }
            set { self.underlying[optional: 10] = newValue }
        }
        /// Pods that are ending.
        package var terminating: Int32? {
            get { self.underlying[optional: 11] }
            set { self.underlying[optional: 11] = newValue }
        }
    }

    /// What Jobs are made from.
    ///
    /// k8s.io.api.batch.v1.JobTemplateSpec
    package struct JobTemplateSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1056) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Labels and annotations of the Jobs.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The pods that the Jobs want.
        package var spec: BatchV1.JobSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// What to make of failures of a Job's pods.
    ///
    /// k8s.io.api.batch.v1.PodFailurePolicy
    package struct PodFailurePolicy: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1057) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The rules. The first that fits counts. At most 20.
        package var rules: [BatchV1.PodFailurePolicyRule] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// A question to the exit status of containers.
    ///
    /// k8s.io.api.batch.v1.PodFailurePolicyOnExitCodesRequirement
    package struct PodFailurePolicyOnExitCodesRequirement: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1058) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The container. Any when not set.
        package var containerName: String? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// In or NotIn.
        package var `operator`: CoreV1.ExitCodesOperator {
            get { CoreV1.ExitCodesOperator(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// The values to compare with. 0 is not allowed with In.
        package var values: [Int32] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
    }

    /// A question to a condition of the pod.
    ///
    /// k8s.io.api.batch.v1.PodFailurePolicyOnPodConditionsPattern
    package struct PodFailurePolicyOnPodConditionsPattern: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1059) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The condition's type.
        package var type: CoreV1.PodConditionType {
            get { CoreV1.PodConditionType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// The condition's status; True by default.
        package var status: MetaV1.ConditionStatus {
            get { MetaV1.ConditionStatus(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
    }

    /// What to make of one kind of failure.
    ///
    /// k8s.io.api.batch.v1.PodFailurePolicyRule
    package struct PodFailurePolicyRule: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1060) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// FailJob fails the Job, FailIndex the index; Ignore does not count the failure, Count counts it as usual.
        package var action: BatchV1.PodFailurePolicyAction {
            get { BatchV1.PodFailurePolicyAction(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// The failures meant, by exit status.
        package var onExitCodes: BatchV1.PodFailurePolicyOnExitCodesRequirement? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The failures meant, by condition of the pod. One must fit.
        package var onPodConditions: [BatchV1.PodFailurePolicyOnPodConditionsPattern] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
    }

    /// When a Job has succeeded early.
    ///
    /// k8s.io.api.batch.v1.SuccessPolicy
    package struct SuccessPolicy: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1061) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The rules. The first that holds ends the Job.
        package var rules: [BatchV1.SuccessPolicyRule] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// One case in which a Job has succeeded.
    ///
    /// k8s.io.api.batch.v1.SuccessPolicyRule
    package struct SuccessPolicyRule: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1062) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The indexes that matter, such as 1,3-5,7. All of them must succeed when succeededCount is not set.
        package var succeededIndexes: String? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// How many of the indexes must succeed.
        package var succeededCount: Int32? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// Pods that have ended but are not in the counts yet.
    ///
    /// k8s.io.api.batch.v1.UncountedTerminatedPods
    package struct UncountedTerminatedPods: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1063) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The identifiers of those that succeeded.
        package var succeeded: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The identifiers of those that failed.
        package var failed: [String] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

}
