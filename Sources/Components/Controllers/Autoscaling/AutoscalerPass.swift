internal import ControllerRuntime
internal import Core
internal import KubernetesAPI
internal import KubernetesClient

/// One reconciliation of a HorizontalPodAutoscaler: the desired size, with its conditions and events. Pure.
struct AutoscalerPass: Sendable {
    private static let disabledReason = "ScalingDisabled"

    let autoscaler: AutoscalingV2.HorizontalPodAutoscaler
    let now: Instant
    private let period: Duration
    /// The gate `HPAScaleToZero`.
    private let scalesToZero: Bool
    private(set) var scale = AutoscalingV1.Scale()
    private var status: AutoscalingV2.HorizontalPodAutoscalerStatus
    private var events: [EventNote] = []
    private var resource: GroupVersionResource?
    private var rescaling: (replicas: Int, reason: String)?

    var key: ObjectKey { ObjectKey(self.autoscaler.metadata) }
    var current: Int { Int(self.scale.spec.replicas) }

    init(_ autoscaler: AutoscalingV2.HorizontalPodAutoscaler, now: Instant, period: Duration, scalesToZero: Bool) {
        self.autoscaler = autoscaler
        self.status = autoscaler.status
        self.now = now
        self.period = period
        self.scalesToZero = scalesToZero
    }

    /// Returns the pass with the target's scale filled in.
    /// - Parameter lastSize: the size that this process has last given the target, which the status lacks if its write
    ///   failed.
    func reading(_ scale: AutoscalingV1.Scale, in resource: GroupVersionResource, lastSize: Int?) -> AutoscalerPass {
        var pass = self
        pass.scale = scale
        pass.resource = resource
        pass.status.currentReplicas = scale.spec.replicas
        pass.status.observedGeneration = self.autoscaler.metadata.generation
        if pass.current == 0, lastSize == 0 || self.wasAtZeroInEarlierBuild { pass.setScaledToZero(true) }
        pass.set(
            .ableToScale,
            to: true,
            reason: "SucceededGetScale",
            "the HPA controller was able to get the target's current scale"
        )
        return pass
    }

    /// True for a status in which a build without the ScaledToZero condition wanted no replicas, and went on scaling.
    private var wasAtZeroInEarlierBuild: Bool {
        let status = self.autoscaler.status
        guard self.autoscaler.spec.minReplicas == 0, status.desiredReplicas == 0,
            let active = status.conditions.first(where: { $0.type == .scalingActive })
        else { return false }
        return active.status == .true || (status.currentReplicas == 0 && active.reason != Self.disabledReason)
    }

    /// True if a target without replicas may get some. One that somebody else has scaled to zero stays there.
    private var mayScaleFromZero: Bool {
        let spec = self.autoscaler.spec
        let isMeasurable = spec.metrics.contains { $0.object != nil || $0.external != nil }
        return self.scalesToZero && self.status.isScaledToZero && (spec.minReplicas != 0 || isMeasurable)
    }

    /// Returns the finished pass if the target must stay at zero or is outside the replica range, so that no metric
    /// matters.
    func outsideOfRange() -> AutoscalerPass? {
        let least = Int(self.autoscaler.spec.minReplicas ?? 1)
        let most = Int(self.autoscaler.spec.maxReplicas)
        var pass = self
        pass.status.currentMetrics = []
        if self.current == 0 {
            if self.mayScaleFromZero { return nil }
            if !self.scalesToZero { pass.setScaledToZero(false) }
            pass.status.desiredReplicas = 0
            pass.set(
                .scalingActive,
                to: false,
                reason: Self.disabledReason,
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
        // A policy in percent allows no step up from zero, but the minimum may have been raised meanwhile.
        let replicas = max(outcome.replicas, Int(self.autoscaler.spec.minReplicas ?? 1))
        guard replicas != self.current else {
            self.status.desiredReplicas = Int32(replicas)
            return
        }
        let reason =
            proposal.replicas > self.current
            ? "\(proposal.name) above target" : proposal.replicas < self.current ? "All metrics below target" : ""
        self.rescaling = (replicas, reason)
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
        let names = autoscalers.prefix(2).map { "\($0.namespace)/\($0.name)" }.joined(separator: " ")
        let text = "pods by selector \(selector.description) are controlled by more than one HPA (e.g. [\(names)])"
        var pass = self
        for reason in ["AmbiguousSelector", "FailedComputeMetricsReplicas"] { pass.warn(reason, text) }
        pass.set(.scalingActive, to: false, reason: "AmbiguousSelector", text)
        return pass.reconciliation { _ in }
    }

    /// The writes of this pass.
    /// - Parameter didRescale: called with the new number of replicas once the scale has been written.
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
            if failure == nil, let replicas = self.rescaling?.replicas { didRescale(replicas) }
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
            pass.setScaledToZero(replicas == 0)
            pass.status.desiredReplicas = Int32(replicas)
            pass.status.lastScaleTime = MetaV1.Time(self.now)
        }
        return pass.status
    }

    /// Sets the ScaledToZero condition, or removes it if its gate is off.
    private mutating func setScaledToZero(_ isTrue: Bool) {
        guard self.scalesToZero else { return self.status.conditions.removeAll { $0.type == .scaledToZero } }
        self.set(
            .scaledToZero,
            to: isTrue,
            reason: isTrue ? "ScaledToZero" : "NotScaledToZero",
            "the HPA controller \(isTrue ? "scaled" : "did not scale") the workload to zero"
        )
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
