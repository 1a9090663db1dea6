internal import ClientSession
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

extension Investigation {
    func autoscaler(_ autoscaler: Manifest) async -> Cause? {
        let spec = AutoscalingV2.HorizontalPodAutoscaler(viewing: autoscaler.json).spec
        for type in ["AbleToScale", "ScalingActive"] {
            guard let condition = autoscaler.condition(type), condition.status == .false else { continue }
            var cause = Cause(
                autoscaler,
                .notReady,
                message: "its condition \(type) is False",
                details: [condition.message]
            )
            let target = spec.scaleTargetRef
            let kind = target.kind.lowercased()
            if let resource = condition.message.between("missing request for ", " ") {
                cause = Cause(
                    autoscaler,
                    .requestMissing,
                    message: "it cannot compute a utilization, since a container has no \(resource) request",
                    details: [condition.message],
                    fix: ["set", "resources", "\(kind)/\(target.name)", "--requests=\(resource)=AMOUNT"]
                )
            } else if condition.message.contains("not found"),
                let type = self.evidence.resource(named: kind)?.groupResource.description,
                await self.evidence.lacks(type, target.name, in: autoscaler.namespace)
            {
                let similar = await self.evidence.similar(type, to: target.name, in: autoscaler.namespace)
                cause = Cause(
                    autoscaler,
                    .targetMissing,
                    message: "there is no \(target.kind) \(target.name) to scale" + Self.guess(similar),
                    details: [condition.message],
                    fix: autoscaler.setting("/spec/scaleTargetRef/name", to: .string(similar ?? "NAME")),
                    culprit: .init(type: type, name: target.name, namespace: autoscaler.namespace)
                )
            }
            return cause
        }
        guard let limit = autoscaler.condition("ScalingLimited"), limit.status == .true,
            limit.reason == "TooManyReplicas"
        else { return nil }
        let most = spec.maxReplicas
        let fix = autoscaler.setting("/spec/maxReplicas", to: "NUMBER")
        return Cause(autoscaler, .atMaximum, message: "it wants more pods than its maxReplicas of \(most)", fix: fix)
    }

    /// Returns the cause if several PodDisruptionBudgets select a pod, for which the API refuses every eviction.
    func rivalBudgets(of pod: CoreV1.Pod) async -> Cause? {
        let budgets = await self.evidence.list(PolicyV1.PodDisruptionBudget.self, in: pod.namespace) ?? []
        let names = budgets.filter { $0.spec.selector?.selects(pod.metadata.labels) == true }.map(\.metadata.name)
        guard names.count > 1 else { return nil }
        let message =
            "it cannot be evicted, since more than one PodDisruptionBudget selects it: \(names.joined(separator: ", "))"
        return Cause(pod, .blocksEvictions, message: message)
    }

    func budget(_ budget: Manifest) async -> Cause? {
        let typed = PolicyV1.PodDisruptionBudget(viewing: budget.json)
        guard typed.status.disruptionsAllowed == 0, let selector = try? LabelSelector(typed.spec.selector),
            let pods = await self.evidence.list(CoreV1.Pod.self, in: budget.namespace)?.filter({
                selector.matches($0.metadata.labels)
            })
        else { return nil }
        guard !pods.isEmpty else {
            return Cause(
                budget,
                .selectorMatchesNothing,
                message: "no pod has the labels of its selector, \(selector)"
            )
        }
        if let condition = budget.condition(PolicyV1.PodDisruptionBudgetStatus.disruptionAllowed),
            condition.reason == "SyncFailed"
        {
            return Cause(
                budget,
                .notReady,
                message: "it cannot count its pods, so it blocks all evictions",
                details: [condition.message]
            )
        }
        let counts = "\(typed.status.currentHealthy) pods are ready, and it demands \(typed.status.desiredHealthy)"
        if let chain = Self.chain(
            budget,
            .blocksEvictions,
            message: "it allows no eviction: \(counts)",
            to: await self.pods(pods.filter { !$0.isReady })
        ) {
            return chain
        }
        let field =
            typed.spec.minAvailable.map { "minAvailable: \($0)" }
            ?? typed.spec.maxUnavailable.map { "maxUnavailable: \($0)" }
        let message =
            "it blocks every eviction and drain with \(field ?? "its spec"): \(counts). Relax it, or add a replica"
        return Cause(budget, .blocksEvictions, message: message, fix: ["edit", budget.shortTitle])
    }
}
