// Made by protoc-gen-martlet from kubernetes/batch/v1.proto. Do not edit.

/// The types of `k8s.io.api.batch.v1`.
public enum BatchV1 {}

extension BatchV1 {
    /// The values of `CronJobSpec.concurrencyPolicy`.
    public struct ConcurrencyPolicy: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Allow`.
        @inlinable public static var allow: Self { Self(rawValue: "Allow") }
        /// The value `Forbid`.
        @inlinable public static var forbid: Self { Self(rawValue: "Forbid") }
        /// The value `Replace`.
        @inlinable public static var replace: Self { Self(rawValue: "Replace") }
    }

    /// The values of `JobCondition.type`.
    public struct JobConditionType: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Suspended`.
        @inlinable public static var suspended: Self { Self(rawValue: "Suspended") }
        /// The value `Complete`.
        @inlinable public static var complete: Self { Self(rawValue: "Complete") }
        /// The value `Failed`.
        @inlinable public static var failed: Self { Self(rawValue: "Failed") }
        /// The value `FailureTarget`.
        @inlinable public static var failureTarget: Self { Self(rawValue: "FailureTarget") }
        /// The value `SuccessCriteriaMet`.
        @inlinable public static var successCriteriaMet: Self { Self(rawValue: "SuccessCriteriaMet") }
    }

    /// The values of `JobSpec.completionMode`.
    public struct CompletionMode: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `NonIndexed`.
        @inlinable public static var nonIndexed: Self { Self(rawValue: "NonIndexed") }
        /// The value `Indexed`.
        @inlinable public static var indexed: Self { Self(rawValue: "Indexed") }
    }

    /// The values of `JobSpec.podReplacementPolicy`.
    public struct PodReplacementPolicy: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `TerminatingOrFailed`.
        @inlinable public static var terminatingOrFailed: Self { Self(rawValue: "TerminatingOrFailed") }
        /// The value `Failed`.
        @inlinable public static var failed: Self { Self(rawValue: "Failed") }
    }

    /// The values of `PodFailurePolicyRule.action`.
    public struct PodFailurePolicyAction: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `FailJob`.
        @inlinable public static var failJob: Self { Self(rawValue: "FailJob") }
        /// The value `FailIndex`.
        @inlinable public static var failIndex: Self { Self(rawValue: "FailIndex") }
        /// The value `Ignore`.
        @inlinable public static var ignore: Self { Self(rawValue: "Ignore") }
        /// The value `Count`.
        @inlinable public static var count: Self { Self(rawValue: "Count") }
    }

    /// Starts Jobs at set times.
    ///
    /// k8s.io.api.batch.v1.CronJob
    public struct CronJob: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 496) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: BatchV1.CronJobSpec = .init(),
            status: BatchV1.CronJobStatus = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.spec = spec
            self.status = status
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// When Jobs start, and what they are.
        public var spec: BatchV1.CronJobSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Which Jobs run, and when the last ones did.
        public var status: BatchV1.CronJobStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// A list of CronJob objects.
    ///
    /// k8s.io.api.batch.v1.CronJobList
    package struct CronJobList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 497) }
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
    public struct CronJobSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 498) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            schedule: String = "",
            timeZone: String? = nil,
            startingDeadlineSeconds: Int64? = nil,
            concurrencyPolicy: BatchV1.ConcurrencyPolicy = .unset,
            suspend: Bool? = nil,
            jobTemplate: BatchV1.JobTemplateSpec = .init(),
            successfulJobsHistoryLimit: Int32? = nil,
            failedJobsHistoryLimit: Int32? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.schedule = schedule
            self.timeZone = timeZone
            self.startingDeadlineSeconds = startingDeadlineSeconds
            self.concurrencyPolicy = concurrencyPolicy
            self.suspend = suspend
            self.jobTemplate = jobTemplate
            self.successfulJobsHistoryLimit = successfulJobsHistoryLimit
            self.failedJobsHistoryLimit = failedJobsHistoryLimit
        }
        /// The times, in the form of cron: minute, hour, day of month, month, day of week.
        public var schedule: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// How many seconds late a Job may still start. Later ones are left out. No limit by default.
        public var startingDeadlineSeconds: Int64? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// What to do when the last Job still runs: Allow, the default, starts another; Forbid does not; Replace ends
        /// the last one.
        public var concurrencyPolicy: BatchV1.ConcurrencyPolicy {
            get { BatchV1.ConcurrencyPolicy(rawValue: self.underlying[3]) }
            set { self.underlying[3] = newValue.rawValue }
        }
        /// Holds further starts. Running Jobs are not touched. false by default.
        public var suspend: Bool? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// What the Jobs are made from.
        public var jobTemplate: BatchV1.JobTemplateSpec {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// How many Jobs that succeeded are kept. 3 by default.
        public var successfulJobsHistoryLimit: Int32? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
        /// How many Jobs that failed are kept. 1 by default.
        public var failedJobsHistoryLimit: Int32? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
        /// The time zone of the schedule, such as Europe/Berlin. The controller's own by default.
        public var timeZone: String? {
            get { self.underlying[optional: 8] }
            set { self.underlying[optional: 8] = newValue }
        }
    }

    /// How a CronJob goes.
    ///
    /// k8s.io.api.batch.v1.CronJobStatus
    public struct CronJobStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 499) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            active: [CoreV1.ObjectReference] = [],
            lastScheduleTime: MetaV1.Time? = nil,
            lastSuccessfulTime: MetaV1.Time? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.active = active
            self.lastScheduleTime = lastScheduleTime
            self.lastSuccessfulTime = lastSuccessfulTime
        }
        /// The Jobs that run.
        public var active: [CoreV1.ObjectReference] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// When a Job started last.
        public var lastScheduleTime: MetaV1.Time? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// When a Job succeeded last.
        public var lastSuccessfulTime: MetaV1.Time? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
    }

    /// Runs pods until enough of them have succeeded.
    ///
    /// k8s.io.api.batch.v1.Job
    public struct Job: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 500) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: BatchV1.JobSpec = .init(),
            status: BatchV1.JobStatus = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.spec = spec
            self.status = status
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The pods that are wanted, and how often they may fail.
        public var spec: BatchV1.JobSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// How many pods run, and how many succeeded or failed.
        public var status: BatchV1.JobStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// One observation about the state of a Job.
    ///
    /// k8s.io.api.batch.v1.JobCondition
    public struct JobCondition: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 501) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            type: BatchV1.JobConditionType = .unset,
            status: MetaV1.ConditionStatus = .unset,
            lastProbeTime: MetaV1.Time = .init(),
            lastTransitionTime: MetaV1.Time = .init(),
            reason: String = "",
            message: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.type = type
            self.status = status
            self.lastProbeTime = lastProbeTime
            self.lastTransitionTime = lastTransitionTime
            self.reason = reason
            self.message = message
        }
        /// What the condition is about. There is at most one condition of each type.
        public var type: BatchV1.JobConditionType {
            get { BatchV1.JobConditionType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// Whether the condition holds: True, False or Unknown.
        public var status: MetaV1.ConditionStatus {
            get { MetaV1.ConditionStatus(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// When the condition was last checked.
        public var lastProbeTime: MetaV1.Time {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// When status last changed.
        public var lastTransitionTime: MetaV1.Time {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// One word in CamelCase, for programs, on why the condition has its status.
        public var reason: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// A sentence, for people, on why the condition has its status.
        public var message: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
    }

    /// A list of Job objects.
    ///
    /// k8s.io.api.batch.v1.JobList
    package struct JobList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 502) }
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

    /// How a Job's pods are scheduled as a group.
    ///
    /// k8s.io.api.batch.v1.JobSchedulingConfiguration
    public struct JobSchedulingConfiguration: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 503) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            schedulingPolicy: SchedulingV1alpha3.WorkloadPodGroupSchedulingPolicy? = nil,
            schedulingConstraints: SchedulingV1alpha3.WorkloadPodGroupSchedulingConstraints? = nil,
            disruptionMode: SchedulingV1alpha3.WorkloadPodGroupDisruptionMode? = nil,
            resourceClaims: [SchedulingV1alpha3.WorkloadPodGroupResourceClaim] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.schedulingPolicy = schedulingPolicy
            self.schedulingConstraints = schedulingConstraints
            self.disruptionMode = disruptionMode
            self.resourceClaims = resourceClaims
        }
        /// Whether the pods are scheduled one by one, or all at once.
        public var schedulingPolicy: SchedulingV1alpha3.WorkloadPodGroupSchedulingPolicy? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// Where the group may be placed.
        public var schedulingConstraints: SchedulingV1alpha3.WorkloadPodGroupSchedulingConstraints? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// Whether preemption takes single pods, or the whole group.
        public var disruptionMode: SchedulingV1alpha3.WorkloadPodGroupDisruptionMode? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// The ResourceClaims that the pods share.
        public var resourceClaims: [SchedulingV1alpha3.WorkloadPodGroupResourceClaim] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
    }

    /// The pods that a Job wants.
    ///
    /// k8s.io.api.batch.v1.JobSpec
    public struct JobSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 504) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            parallelism: Int32? = nil,
            completions: Int32? = nil,
            activeDeadlineSeconds: Int64? = nil,
            podFailurePolicy: BatchV1.PodFailurePolicy? = nil,
            successPolicy: BatchV1.SuccessPolicy? = nil,
            backoffLimit: Int32? = nil,
            backoffLimitPerIndex: Int32? = nil,
            maxFailedIndexes: Int32? = nil,
            selector: MetaV1.LabelSelector? = nil,
            manualSelector: Bool? = nil,
            template: CoreV1.PodTemplateSpec = .init(),
            ttlSecondsAfterFinished: Int32? = nil,
            completionMode: BatchV1.CompletionMode? = nil,
            suspend: Bool? = nil,
            podReplacementPolicy: BatchV1.PodReplacementPolicy? = nil,
            managedBy: String? = nil,
            scheduling: BatchV1.JobSchedulingConfiguration? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.parallelism = parallelism
            self.completions = completions
            self.activeDeadlineSeconds = activeDeadlineSeconds
            self.podFailurePolicy = podFailurePolicy
            self.successPolicy = successPolicy
            self.backoffLimit = backoffLimit
            self.backoffLimitPerIndex = backoffLimitPerIndex
            self.maxFailedIndexes = maxFailedIndexes
            self.selector = selector
            self.manualSelector = manualSelector
            self.template = template
            self.ttlSecondsAfterFinished = ttlSecondsAfterFinished
            self.completionMode = completionMode
            self.suspend = suspend
            self.podReplacementPolicy = podReplacementPolicy
            self.managedBy = managedBy
            self.scheduling = scheduling
        }
        /// How many pods run at once at most. 1 by default.
        public var parallelism: Int32? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// How many pods must succeed. When not set, the success of any one is enough once all have ended. 1 by
        /// default, if parallelism is not set either.
        public var completions: Int32? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// How many seconds the Job may run in all. After that it has failed. No limit by default.
        public var activeDeadlineSeconds: Int64? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// Which pods belong to the Job. Chosen by the server, and better left to it.
        public var selector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// Whether selector was written by hand. false by default.
        public var manualSelector: Bool? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// What the pods are made from. restartPolicy must be Never or OnFailure.
        public var template: CoreV1.PodTemplateSpec {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// How many failures are made up for by new pods. After one more the Job has failed. 6 by default.
        public var backoffLimit: Int32? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
        /// How many seconds after its end the Job is deleted. Never by default.
        public var ttlSecondsAfterFinished: Int32? {
            get { self.underlying[optional: 8] }
            set { self.underlying[optional: 8] = newValue }
        }
        /// NonIndexed, the default, counts successes. Indexed gives each pod a number and wants one success of each.
        public var completionMode: BatchV1.CompletionMode? {
            get { self.underlying[optional: 9].map(BatchV1.CompletionMode.init(rawValue:)) }
            set { self.underlying[optional: 9] = newValue?.rawValue }
        }
        /// Ends all pods and starts none until it is false again. false by default.
        public var suspend: Bool? {
            get { self.underlying[optional: 10] }
            set { self.underlying[optional: 10] = newValue }
        }
        /// What to make of failures, by exit status or condition. backoffLimit counts them all when not set.
        public var podFailurePolicy: BatchV1.PodFailurePolicy? {
            get { self.underlying[optional: 11] }
            set { self.underlying[optional: 11] = newValue }
        }
        /// The same for each index by itself. Only with completionMode Indexed and restartPolicy Never.
        public var backoffLimitPerIndex: Int32? {
            get { self.underlying[optional: 12] }
            set { self.underlying[optional: 12] = newValue }
        }
        /// How many indexes may fail until the whole Job has. No limit by default. Only with backoffLimitPerIndex.
        public var maxFailedIndexes: Int32? {
            get { self.underlying[optional: 13] }
            set { self.underlying[optional: 13] = newValue }
        }
        /// TerminatingOrFailed makes up for a pod as soon as it is ending, Failed only when it has failed.
        /// TerminatingOrFailed by default; Failed with podFailurePolicy.
        public var podReplacementPolicy: BatchV1.PodReplacementPolicy? {
            get { self.underlying[optional: 14].map(BatchV1.PodReplacementPolicy.init(rawValue:)) }
            set { self.underlying[optional: 14] = newValue?.rawValue }
        }
        /// The controller in charge, when it is not the built-in one. It cannot be changed.
        public var managedBy: String? {
            get { self.underlying[optional: 15] }
            set { self.underlying[optional: 15] = newValue }
        }
        /// When the Job has succeeded already before all indexes have. Only with completionMode Indexed.
        public var successPolicy: BatchV1.SuccessPolicy? {
            get { self.underlying[optional: 16] }
            set { self.underlying[optional: 16] = newValue }
        }
        /// How the Job's pods are scheduled as a group.
        public var scheduling: BatchV1.JobSchedulingConfiguration? {
            get { self.underlying[optional: 17] }
            set { self.underlying[optional: 17] = newValue }
        }
    }

    /// How far a Job has got.
    ///
    /// k8s.io.api.batch.v1.JobStatus
    public struct JobStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 505) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            conditions: [BatchV1.JobCondition] = [],
            startTime: MetaV1.Time? = nil,
            completionTime: MetaV1.Time? = nil,
            active: Int32 = 0,
            succeeded: Int32 = 0,
            failed: Int32 = 0,
            terminating: Int32? = nil,
            completedIndexes: String = "",
            failedIndexes: String? = nil,
            uncountedTerminatedPods: BatchV1.UncountedTerminatedPods? = nil,
            ready: Int32? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.conditions = conditions
            self.startTime = startTime
            self.completionTime = completionTime
            self.active = active
            self.succeeded = succeeded
            self.failed = failed
            self.terminating = terminating
            self.completedIndexes = completedIndexes
            self.failedIndexes = failedIndexes
            self.uncountedTerminatedPods = uncountedTerminatedPods
            self.ready = ready
        }
        /// The latest observations of the object's state, one of each type.
        public var conditions: [BatchV1.JobCondition] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// When the Job started. Set anew when it goes on after suspend.
        public var startTime: MetaV1.Time? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// When the Job succeeded.
        public var completionTime: MetaV1.Time? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// Pods that run or wait, and are not ending.
        public var active: Int32 {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// Pods that succeeded.
        public var succeeded: Int32 {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// Pods that failed.
        public var failed: Int32 {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// The indexes that succeeded, such as 1,3-5,7.
        public var completedIndexes: String {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        /// Pods that have ended but are not in the counts yet.
        public var uncountedTerminatedPods: BatchV1.UncountedTerminatedPods? {
            get { self.underlying[optional: 8] }
            set { self.underlying[optional: 8] = newValue }
        }
        /// Pods that are ready.
        public var ready: Int32? {
            get { self.underlying[optional: 9] }
            set { self.underlying[optional: 9] = newValue }
        }
        /// The indexes that failed, in the same form.
        public var failedIndexes: String? {
            get { self.underlying[optional: 10] }
            set { self.underlying[optional: 10] = newValue }
        }
        /// Pods that are ending.
        public var terminating: Int32? {
            get { self.underlying[optional: 11] }
            set { self.underlying[optional: 11] = newValue }
        }
    }

    /// What Jobs are made from.
    ///
    /// k8s.io.api.batch.v1.JobTemplateSpec
    public struct JobTemplateSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 506) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: BatchV1.JobSpec = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.spec = spec
        }
        /// Labels and annotations of the Jobs.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The pods that the Jobs want.
        public var spec: BatchV1.JobSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// What to make of failures of a Job's pods.
    ///
    /// k8s.io.api.batch.v1.PodFailurePolicy
    public struct PodFailurePolicy: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 507) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            rules: [BatchV1.PodFailurePolicyRule] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.rules = rules
        }
        /// The rules. The first that fits counts. At most 20.
        public var rules: [BatchV1.PodFailurePolicyRule] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// A question to the exit status of containers.
    ///
    /// k8s.io.api.batch.v1.PodFailurePolicyOnExitCodesRequirement
    public struct PodFailurePolicyOnExitCodesRequirement: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 508) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            containerName: String? = nil,
            `operator`: CoreV1.ExitCodesOperator = .unset,
            values: [Int32] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.containerName = containerName
            self.`operator` = `operator`
            self.values = values
        }
        /// The container. Any when not set.
        public var containerName: String? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// In or NotIn.
        public var `operator`: CoreV1.ExitCodesOperator {
            get { CoreV1.ExitCodesOperator(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// The values to compare with. 0 is not allowed with In.
        public var values: [Int32] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
    }

    /// A question to a condition of the pod.
    ///
    /// k8s.io.api.batch.v1.PodFailurePolicyOnPodConditionsPattern
    public struct PodFailurePolicyOnPodConditionsPattern: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 509) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            type: CoreV1.PodConditionType = .unset,
            status: MetaV1.ConditionStatus = .unset
        ) {
            self.init(underlying: Message(Self.schema))
            self.type = type
            self.status = status
        }
        /// The condition's type.
        public var type: CoreV1.PodConditionType {
            get { CoreV1.PodConditionType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// The condition's status; True by default.
        public var status: MetaV1.ConditionStatus {
            get { MetaV1.ConditionStatus(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
    }

    /// What to make of one kind of failure.
    ///
    /// k8s.io.api.batch.v1.PodFailurePolicyRule
    public struct PodFailurePolicyRule: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 510) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            action: BatchV1.PodFailurePolicyAction = .unset,
            onExitCodes: BatchV1.PodFailurePolicyOnExitCodesRequirement? = nil,
            onPodConditions: [BatchV1.PodFailurePolicyOnPodConditionsPattern] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.action = action
            self.onExitCodes = onExitCodes
            self.onPodConditions = onPodConditions
        }
        /// FailJob fails the Job, FailIndex the index; Ignore does not count the failure, Count counts it as usual.
        public var action: BatchV1.PodFailurePolicyAction {
            get { BatchV1.PodFailurePolicyAction(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// The failures meant, by exit status.
        public var onExitCodes: BatchV1.PodFailurePolicyOnExitCodesRequirement? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The failures meant, by condition of the pod. One must fit.
        public var onPodConditions: [BatchV1.PodFailurePolicyOnPodConditionsPattern] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
    }

    /// When a Job has succeeded early.
    ///
    /// k8s.io.api.batch.v1.SuccessPolicy
    public struct SuccessPolicy: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 511) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            rules: [BatchV1.SuccessPolicyRule] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.rules = rules
        }
        /// The rules. The first that holds ends the Job.
        public var rules: [BatchV1.SuccessPolicyRule] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// One case in which a Job has succeeded.
    ///
    /// k8s.io.api.batch.v1.SuccessPolicyRule
    public struct SuccessPolicyRule: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 512) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            succeededIndexes: String? = nil,
            succeededCount: Int32? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.succeededIndexes = succeededIndexes
            self.succeededCount = succeededCount
        }
        /// The indexes that matter, such as 1,3-5,7. All of them must succeed when succeededCount is not set.
        public var succeededIndexes: String? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// How many of the indexes must succeed.
        public var succeededCount: Int32? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// Pods that have ended but are not in the counts yet.
    ///
    /// k8s.io.api.batch.v1.UncountedTerminatedPods
    public struct UncountedTerminatedPods: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 513) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            succeeded: [String] = [],
            failed: [String] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.succeeded = succeeded
            self.failed = failed
        }
        /// The identifiers of those that succeeded.
        public var succeeded: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The identifiers of those that failed.
        public var failed: [String] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

}
