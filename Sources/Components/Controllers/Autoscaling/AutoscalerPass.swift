internal import ControllerRuntime
internal import Core
internal import KubernetesAPI
internal import KubernetesClient

/// One reconciliation of a HorizontalPodAutoscaler: the desired size, with its conditions and events. Pure.
struct AutoscalerPass: Sendable {
    let autoscaler: AutoscalingV2.HorizontalPodAutoscaler
    let now: Instant
    private let period: Duration
    private(set) var scale = AutoscalingV1.Scale()
    private var status: AutoscalingV2.HorizontalPodAutoscalerStatus
    private var events: [EventNote] = []
    private var resource: GroupVersionResource?
    private var rescaling: (replicas: Int, reason: String)?

    var key: ObjectKey { ObjectKey(self.autoscaler.metadata) }
    var current: Int { Int(self.scale.spec.replicas) }

    init(_ autoscaler: AutoscalingV2.HorizontalPodAutoscaler, now: Instant, period: Duration) {
        self.autoscaler = autoscaler
        self.status = autoscaler.status
        self.now = now
        self.period = period
    }

    /// Returns the pass with the target's scale filled in.
    func reading(_ scale: AutoscalingV1.Scale, in resource: GroupVersionResource) -> AutoscalerPass {
        var pass = self
        pass.scale = scale
        pass.resource = resource
        pass.status.currentReplicas = scale.spec.replicas
        pass.set(
            .ableToScale,
            to: true,
            reason: "SucceededGetScale",
            "the HPA controller was able to get the target's current scale"
        )
        return pass
    }

    /// Returns the finished pass if the target is scaled to zero or outside the replica range, so that no metric
    /// matters.
    func outsideOfRange() -> AutoscalerPass? {
        let least = Int(self.autoscaler.spec.minReplicas ?? 1)
        let most = Int(self.autoscaler.spec.maxReplicas)
        var pass = self
        pass.status.currentMetrics = []
        if self.current == 0, least > 0 {
            pass.status.desiredReplicas = 0
            pass.set(
                .scalingActive,
                to: false,
                reason: "ScalingDisabled",
                "scaling is disabled since the replica count of the target is zero"
            )
        } else if self.current > most {
            pass.rescaling = (most, "Current number of replicas above Spec.MaxReplicas")
        } else if self.current < least {
            pass.rescaling = (least, "Current number of replicas below Spec.MinReplicas")
        } else {
            return nil
        }
        return pass
    }

    /// Returns the largest proposal of the metrics; nil if there is none, or if a failed metric might forbid scaling
    /// down.
    mutating func weigh(_ answers: [(MetricQuery, Inquiry.Answer)], by calculator: ReplicaCalculator) -> MetricQuery
        .Proposal?
    {
        var proposals: [MetricQuery.Proposal] = []
        var failures: [(query: MetricQuery, cause: String)] = []
        let running = Int(self.scale.status.replicas)
        self.status.currentMetrics = answers.map { query, answer in
            do {
                proposals.append(try query.proposal(from: answer, by: calculator, running: running))
                return proposals[proposals.count - 1].status
            } catch {
                failures.append((query, "\(error)"))
                return AutoscalingV2.MetricStatus()
            }
        }
        for failure in failures { self.warn(failure.query.failureReason, failure.cause) }
        let largest = proposals.max { $0.replicas < $1.replicas }
        if let first = failures.first, largest?.replicas ?? -1 < self.current {
            self.set(
                .scalingActive,
                to: false,
                reason: first.query.failureReason,
                "the HPA was unable to compute the replica count: \(first.cause)"
            )
            let summary = "invalid metrics (\(failures.count) invalid out of \(answers.count)), first error is"
            self.warn(
                "FailedComputeMetricsReplicas",
                "\(summary): \(first.query.failureContext): \(first.cause)"
            )
            return nil
        }
        guard let largest else { return nil }
        self.set(
            .scalingActive,
            to: true,
            reason: "ValidMetricFound",
            "the HPA was able to successfully calculate a replica count from \(largest.name)"
        )
        return largest
    }

    /// Applies a proposal after stabilization and limits, and sets the conditions that explain it.
    mutating func follow(_ outcome: ScaleHistory.Outcome, of proposal: MetricQuery.Proposal) {
        let limit = outcome.limit ?? .withinRange
        self.set(.ableToScale, to: true, reason: outcome.stabilization.reason, outcome.stabilization.message)
        self.set(.scalingLimited, to: outcome.limit != nil, reason: limit.reason, limit.message)
        guard outcome.replicas != self.current else {
            self.status.desiredReplicas = Int32(outcome.replicas)
            return
        }
        let reason =
            proposal.replicas > self.current
            ? "\(proposal.name) above target" : proposal.replicas < self.current ? "All metrics below target" : ""
        self.rescaling = (outcome.replicas, reason)
    }

    func failing(toGetScale cause: String) -> Reconciliation {
        var pass = self
        pass.warn("FailedGetScale", cause)
        pass.set(
            .ableToScale,
            to: false,
            reason: "FailedGetScale",
            "the HPA controller was unable to get the target's current scale: \(cause)"
        )
        return pass.reconciliation { _ in }
    }

    func failingForSelector() -> Reconciliation {
        let text = self.scale.status.selector
        let invalid = "couldn't convert selector into a corresponding internal selector object: \(text)"
        var pass = self
        pass.warn(
            text.isEmpty ? "SelectorRequired" : "InvalidSelector",
            text.isEmpty ? "selector is required" : invalid
        )
        pass.set(
            .scalingActive,
            to: false,
            reason: "InvalidSelector",
            text.isEmpty ? "the HPA target's scale is missing a selector" : invalid
        )
        return pass.reconciliation { _ in }
    }

    func failing(selector: LabelSelector, sharedBy autoscalers: [ObjectKey]) -> Reconciliation {
        let names = autoscalers.map { "\($0.namespace)/\($0.name)" }.joined(separator: " ")
        let text = "pods by selector \(selector.description) are controlled by multiple HPAs: [\(names)]"
        var pass = self
        for reason in ["AmbiguousSelector", "FailedComputeMetricsReplicas"] { pass.warn(reason, text) }
        pass.set(.scalingActive, to: false, reason: "AmbiguousSelector", text)
        return pass.reconciliation { _ in }
    }

    /// The writes of this pass.
    /// - Parameter didRescale: called with the change in replicas once the scale has been written.
    func reconciliation(didRescale: @escaping @Sendable (Int) -> Void) -> Reconciliation {
        var result = Reconciliation()
        result.events = self.events
        result.requeue(at: self.now + self.period)
        if let (replicas, reason) = self.rescaling, let resource = self.resource {
            var scale = self.scale
            scale.spec.replicas = Int32(replicas)
            let text = "New size: \(replicas); reason: \(reason)"
            result.writes = [
                Write(
                    .updateScale(resource, scale),
                    onSuccess: EventNote(
                        object: self.autoscaler,
                        type: .normal,
                        reason: "SuccessfulRescale",
                        message: text
                    ),
                    onFailure: EventNote(
                        object: self.autoscaler,
                        type: .warning,
                        reason: "FailedRescale",
                        message: "\(text); error: ",
                        suffix: .error
                    )
                )
            ]
        }
        result.conclusion = { failure in
            if failure == nil, let replicas = self.rescaling?.replicas { didRescale(replicas - self.current) }
            var autoscaler = self.autoscaler
            autoscaler.status = self.finalStatus(failure: failure?.description)
            return autoscaler.status == self.autoscaler.status ? nil : .updateStatus(autoscaler).tolerating(.notFound)
        }
        return result
    }

    private func finalStatus(failure: String?) -> AutoscalingV2.HorizontalPodAutoscalerStatus {
        guard let replicas = self.rescaling?.replicas else { return self.status }
        var pass = self
        if let failure {
            pass.set(
                .ableToScale,
                to: false,
                reason: "FailedUpdateScale",
                "the HPA controller was unable to update the target scale: \(failure)"
            )
        } else {
            pass.set(
                .ableToScale,
                to: true,
                reason: "SucceededRescale",
                "the HPA controller was able to update the target scale to \(replicas)"
            )
            pass.status.desiredReplicas = Int32(replicas)
            pass.status.lastScaleTime = MetaV1.Time(self.now)
        }
        return pass.status
    }

    private mutating func warn(_ reason: String, _ message: String) {
        self.events.append(EventNote(object: self.autoscaler, type: .warning, reason: reason, message: message))
    }

    private mutating func set(
        _ type: AutoscalingV2.HorizontalPodAutoscalerConditionType,
        to isTrue: Bool,
        reason: String,
        _ message: String
    ) {
        let status: MetaV1.ConditionStatus = isTrue ? .true : .false
        let before = self.autoscaler.status.conditions.first { $0.type == type && $0.status == status }
        let condition = AutoscalingV2.HorizontalPodAutoscalerCondition {
            $0.type = type
            $0.status = status
            $0.reason = reason
            $0.message = message
            $0.lastTransitionTime = before?.lastTransitionTime ?? MetaV1.Time(self.now)
        }
        if let index = self.status.conditions.firstIndex(where: { $0.type == type }) {
            self.status.conditions[index] = condition
        } else {
            self.status.conditions.append(condition)
        }
    }
}
