internal import Core
internal import KubernetesAPI

/// Deletes a pod only if its disruption budget allows that.
struct PodEviction: Sendable {
    /// The maximum number of evictions that the disruption controller has not processed yet.
    private static let disruptedPodsMax = 2000
    /// Maximum attempts when the pod changes concurrently.
    private static let attemptsMax = 20

    let service: ResourceService

    /// Evicts a pod and returns a `Status`. As in Kubernetes, a pod with two disruption budgets yields a failure
    /// `Status` rather than a thrown error, because clients read that status.
    func evict(_ asked: PolicyV1.Eviction, _ call: ResourceCall) async throws -> MetaV1.Status {
        let isDryRun = WriteQuery.isDryRun(
            (asked.deleteOptions?.dryRun ?? []) + call.query.dryRun
        )
        let eviction = try await self.service.admitted(asked, call, isDryRun: isDryRun)
        guard eviction.metadata.name == call.name else {
            throw StatusError.badRequest("name in URL does not match name in Eviction object")
        }
        guard eviction.deleteOptions?.ignoreStoreReadErrorWithClusterBreakingPotential != true else {
            let detail = "can not be set for pod eviction, try after removing the option"
            let error = UnsafeDeletion.error(detail, at: FieldPath("deleteOptions").child(UnsafeDeletion.option))
            throw StatusError.invalid(GroupKind(group: "policy", kind: "Eviction"), call.name, [error])
        }
        let podCall = try self.service.internalCall(
            CoreV1.Pod.self,
            namespace: call.namespace,
            name: call.name,
            for: call.request
        )
        var pod = try await self.pod(podCall)
        var request = DeletionRequest()
        let options = eviction.deleteOptions ?? MetaV1.DeleteOptions()
        request.gracePeriodSeconds = options.gracePeriodSeconds
        request.preconditionUID = options.preconditions?.uid
        request.preconditionResourceVersion = options.preconditions?.resourceVersion
        request.isDryRun = isDryRun
        let isBoundByClient = request.preconditionResourceVersion != nil
        var attempts = 0
        while Self.servesNobody(pod) {
            // A pending pod may be serving in a moment, and then it counts against its budget.
            if pod.status.phase == .pending, !isBoundByClient {
                request.preconditionResourceVersion = pod.metadata.resourceVersion
            }
            do {
                return try await self.delete(podCall, request)
            } catch let error as StatusError
                where error.reason == .conflict && !isBoundByClient && attempts < Self.attemptsMax
            {
                attempts += 1
                request.preconditionResourceVersion = nil
                pod = try await self.pod(podCall)
            }
        }
        let budgets = try await self.budgets(of: pod)
        guard budgets.count <= 1 else { return Self.ambiguous }
        guard let budget = budgets.first else { return try await self.delete(podCall, request) }
        guard Self.mayGoUncounted(pod, budget) else {
            try await self.take(pod, from: budget, isDryRun: request.isDryRun)
            return try await self.delete(podCall, request)
        }
        // The pod may be deleted only in the version that was seen to be not ready.
        if !isBoundByClient { request.preconditionResourceVersion = pod.metadata.resourceVersion }
        do {
            return try await self.delete(podCall, request)
        } catch let error as StatusError where error.reason == .conflict && !isBoundByClient {
            throw Self.unsettled(budget)
        }
    }

    private func pod(_ call: ResourceCall) async throws -> CoreV1.Pod {
        let object = try await self.service.objects(of: call).get(namespace: call.namespace, name: call.name)
        return CoreV1.Pod(underlying: object)
    }

    /// True if the pod has ended, is pending or is being deleted, so that evicting it disrupts nothing.
    private static func servesNobody(_ pod: CoreV1.Pod) -> Bool {
        [.succeeded, .failed, .pending].contains(pod.status.phase) || pod.metadata.deletionTimestamp != nil
    }

    /// Records the reason for the eviction in the pod's status, and then deletes the pod.
    private func delete(_ call: ResourceCall, _ request: DeletionRequest) async throws -> MetaV1.Status {
        var request = request
        if !request.isDryRun {
            let now = self.service.clock.now()
            let marked = try await self.service.objects(of: call)
                .update(namespace: call.namespace, name: call.name) { object in
                    try ResourceService.check(request, object: object, in: call)
                    var pod = CoreV1.Pod(underlying: object)
                    Self.announceEviction(&pod.status, now: now)
                    return .write(pod.underlying)
                }
            if request.preconditionResourceVersion != nil {
                request.preconditionResourceVersion = marked.object.objectMeta.resourceVersion
            }
        }
        try await self.service.delete(call, request, isAdmitted: true)
        return SubresourceRouter.success
    }

    private static func announceEviction(_ status: inout CoreV1.PodStatus, now: Instant) {
        var conditions = status.conditions
        let place = conditions.firstIndex { $0.type == .disruptionTarget }
        var condition = place.map { conditions[$0] } ?? CoreV1.PodCondition { $0.type = .disruptionTarget }
        if condition.status != .true { condition.lastTransitionTime = MetaV1.Time(now) }
        condition.status = .true
        condition.reason = "EvictionByEvictionAPI"
        condition.message = "Eviction API: evicting"
        if let place { conditions[place] = condition } else { conditions.append(condition) }
        status.conditions = conditions
    }

    private static let ambiguous = MetaV1.Status {
        $0.status = "Failure"
        $0.message =
            "This pod has more than one PodDisruptionBudget, which the eviction subresource does not support."
        $0.code = 500
    }

    /// The budgets that count the pod.
    private func budgets(of pod: CoreV1.Pod) async throws -> [PolicyV1.PodDisruptionBudget] {
        let all = try await self.service.stored.list(
            PolicyV1.PodDisruptionBudget.self,
            namespace: pod.metadata.namespace
        )
        return all.filter { budget in
            (try? LabelSelector(budget.spec.selector))?.matches(pod.metadata.labels) ?? false
        }
    }

    /// True if the PodDisruptionBudget does not count on the pod because it is not ready.
    private static func mayGoUncounted(_ pod: CoreV1.Pod, _ budget: PolicyV1.PodDisruptionBudget) -> Bool {
        let isReady = pod.status.conditions.contains { $0.type == .ready && $0.status == .true }
        guard !isReady else { return false }
        if budget.spec.unhealthyPodEvictionPolicy == .alwaysAllow { return true }
        let status = budget.status
        return status.currentHealthy >= status.desiredHealthy && status.desiredHealthy > 0
    }

    private func take(_ pod: CoreV1.Pod, from budget: PolicyV1.PodDisruptionBudget, isDryRun: Bool) async throws {
        let now = self.service.clock.now()
        _ = try await self.service.stored.of(PolicyV1.PodDisruptionBudget.self)?
            .update(namespace: budget.metadata.namespace, name: budget.metadata.name, isDryRun: isDryRun) { object in
                var budget = PolicyV1.PodDisruptionBudget(underlying: object)
                if let denial = Self.denial(budget) { throw denial }
                budget.status.disruptionsAllowed -= 1
                if budget.status.disruptionsAllowed == 0 { budget.status.updateCondition(now: now) }
                budget.status.disruptedPods[pod.metadata.name] = MetaV1.Time(now)
                return .write(budget.underlying)
            }
    }

    /// The error if the PodDisruptionBudget allows no disruption now; nil if it allows one.
    private static func denial(_ budget: PolicyV1.PodDisruptionBudget) -> StatusError? {
        let status = budget.status
        if status.observedGeneration < budget.metadata.generation { return Self.unsettled(budget) }
        if status.disruptionsAllowed < 0 {
            let text = "pdb disruptions allowed is negative"
            return Self.forbidden(budget, text, cause: text)
        }
        if status.disruptedPods.count > Self.disruptedPodsMax {
            return Self.forbidden(
                budget,
                "DisruptedPods map too big - too many evictions not confirmed by PDB controller",
                cause: "too many pending evictions not confirmed by PDB controller"
            )
        }
        guard status.disruptionsAllowed == 0 else { return nil }
        return Self.tooMany(
            "The disruption budget \(budget.metadata.name) \(Self.denialCause(status))",
            retryAfterSeconds: 0
        )
    }

    /// The reason why a budget allows no disruption, as the end of a sentence.
    private static func denialCause(_ status: PolicyV1.PodDisruptionBudgetStatus) -> String {
        let denial = "does not allow evicting pods currently"
        let condition = status.conditions.first { $0.type == "DisruptionAllowed" }
            .flatMap { $0.status == .false && !$0.message.isEmpty ? $0 : nil }
        if let condition, condition.reason == "SyncFailed" {
            return "\(denial) because it failed sync: \(condition.message)"
        }
        if status.currentHealthy <= status.desiredHealthy {
            return "needs \(status.desiredHealthy) healthy pods and has \(status.currentHealthy) currently"
        }
        return condition.map { "\(denial) (\($0.reason)): \($0.message)" } ?? denial
    }

    private static func unsettled(_ budget: PolicyV1.PodDisruptionBudget) -> StatusError {
        Self.tooMany(
            "The disruption budget \(budget.metadata.name) is still being processed by the server.",
            retryAfterSeconds: 10
        )
    }

    private static func forbidden(_ budget: PolicyV1.PodDisruptionBudget, _ text: String, cause: String) -> StatusError
    {
        let name = budget.metadata.name
        let error = StatusError.forbidden(GroupResource(group: "policy", resource: "poddisruptionbudget"), name, text)
        return Self.adding("The disruption budget \(name) does not allow evicting pods currently: \(cause)", to: error)
    }

    private static func tooMany(_ cause: String, retryAfterSeconds: Int32) -> StatusError {
        let error = StatusError.tooManyRequests(
            "Cannot evict pod as it would violate the pod's disruption budget.",
            retryAfterSeconds: retryAfterSeconds
        )
        return Self.adding(cause, to: error)
    }

    /// Adds the cause by which clients know that an error is due to a budget.
    private static func adding(_ cause: String, to error: StatusError) -> StatusError {
        var error = error
        error.status.details?.causes = [
            MetaV1.StatusCause {
                $0.reason = .disruptionBudget
                $0.message = cause
            }
        ]
        return error
    }
}
