internal import KubernetesAPI
internal import KubernetesClient

extension Investigation {
    func workload(_ workload: Manifest) async -> Cause? {
        let typed = workload.asDeployment
        let daemons = workload.resource.kind == "DaemonSet" ? AppsV1.DaemonSet(viewing: workload.json).status : nil
        let wanted = daemons?.desiredNumberScheduled ?? typed.spec.replicas ?? 0
        let ready = daemons?.numberReady ?? typed.status.readyReplicas
        let message = "\(ready) of \(wanted) pods are ready"
        guard workload.resource.kind == "Deployment" else {
            guard ready < wanted else { return nil }
            return Cause(
                workload,
                "PodsNotReady",
                message: message,
                causes: await self.shortfall(of: workload, wanted: wanted)
            )
        }
        let isRollingOut = typed.status.updatedReplicas < max(wanted, typed.status.replicas)
        guard ready < wanted || isRollingOut else { return nil }
        if isRollingOut, typed.spec.paused {
            return Cause(
                workload,
                "Paused",
                message: "its rollout is paused",
                fix: ["rollout", "resume", workload.shortTitle]
            )
        }
        let sets = await self.evidence.dependents(AppsV1.ReplicaSet.self, of: workload).map(Manifest.init)
        let causes = await self.causes(of: sets).flatMap { $0.causes.isEmpty ? [$0] : $0.causes }
        return Cause(
            workload,
            "PodsNotReady",
            message: ready < wanted ? message : "its rollout has not finished",
            causes: causes
        )
    }

    /// Returns the end of the verdict on a workload that wakes on request. A `CannotSleep` event is not a cause, since
    /// the workload serves, and the event outlives its reason.
    func sleepNote(for workload: Manifest) async -> String? {
        guard workload.metadata.annotations["martlet.io/sleep-after"] != nil else { return nil }
        let latest = await self.evidence.event("CannotSleep", "Sleeping", about: workload)
        if let latest, await latest == self.evidence.event("CannotSleep", about: workload) {
            return ", but it has lately been unable to sleep: \(latest)"
        }
        return workload.asDeployment.spec.replicas == 0 ? ": it sleeps until a client connects" : nil
    }

    func job(_ job: Manifest) async -> Cause? {
        if let failure = job.condition("Failed"), failure.status == .true {
            return Cause(
                job,
                "JobFailed",
                message: "it has failed",
                details: [failure.message],
                causes: await self.pods(self.evidence.dependents(CoreV1.Pod.self, of: job))
            )
        }
        let isSuspended = BatchV1.Job(viewing: job.json).spec.suspend == true
        guard job.condition("Complete")?.status != .true, !isSuspended else { return nil }
        return Self.chain(
            job,
            "PodsNotReady",
            message: "its pods do not run",
            to: await self.shortfall(of: job, wanted: 1)
        )
    }

    func cronJob(_ cronJob: Manifest) async -> Cause? {
        let jobs = await self.evidence.dependents(BatchV1.Job.self, of: cronJob).sorted {
            $0.metadata.creationTimestamp.seconds < $1.metadata.creationTimestamp.seconds
        }
        return Self.chain(
            cronJob,
            "Unwell",
            message: "its latest Job is unwell",
            to: await self.causes(of: jobs.suffix(1).map(Manifest.init))
        )
    }

    /// Returns the causes of the pods that are not ready, with one pod for all that have the same reasons.
    func pods(_ pods: [CoreV1.Pod]) async -> [Cause] {
        var known: Set<[String]> = []
        let unready = pods.filter { !$0.isReady && $0.status.phase != .succeeded }
        return await self.causes(of: unready.prefix(Self.podsMax).map(Manifest.init)).filter {
            known.insert($0.roots.map(\.reason)).inserted
        }
    }

    /// Explains why a workload has fewer ready pods than it wants.
    private func shortfall(of owner: Manifest, wanted: Int32) async -> [Cause] {
        let all = await self.evidence.dependents(CoreV1.Pod.self, of: owner)
        let active = all.filter(\.isActive)
        guard active.count < wanted, let refusal = await self.evidence.event("FailedCreate", about: owner) else {
            return await self.pods(active.isEmpty ? all : active)
        }
        return await [self.refusal(refusal, of: owner)] + self.pods(active)
    }

    /// Explains the API server's refusal of a workload's pod.
    private func refusal(_ text: String, of owner: Manifest) async -> Cause {
        var reason = "PodsRefused"
        var why = "the API server refuses its pods"
        var fix = [String]?.none
        var causes = [Cause]()
        if let quota = text.between("exceeded quota: ", ",") {
            reason = "QuotaExceeded"
            why = "another pod would exceed the quota \(quota)"
            fix = ["edit", "resourcequota/" + quota]
        } else if let quota = text.between("failed quota: ", ":") {
            reason = "QuotaNeedsResources"
            why = "the quota \(quota) admits only pods with requests or limits"
            fix = [
                "set", "resources", await self.evidence.workload(of: owner).shortTitle,
                text.contains("limits.") ? "--limits=cpu=AMOUNT,memory=AMOUNT" : "--requests=cpu=AMOUNT,memory=AMOUNT",
            ]
        } else if let account = text.between("serviceaccount \"", "\" not found") {
            reason = "ServiceAccountMissing"
            why = "there is no service account \(account)"
            fix = ["create", "serviceaccount", "--", account]
        } else if text.contains("violates PodSecurity") {
            reason = "PodSecurity"
            why = "its pods break the namespace's Pod Security level"
            fix = ["edit", await self.evidence.workload(of: owner).shortTitle]
        } else if let name = text.between("failed calling webhook \"", "\"") {
            reason = "WebhookFails"
            why = "its pods cannot be admitted, since the webhook \(name) fails"
            causes = await self.webhook(name)
        }
        return Cause(owner, reason, message: why, details: [text], fix: fix, causes: causes)
    }

    private func webhook(_ name: String) async -> [Cause] {
        for type in ["mutatingwebhookconfigurations", "validatingwebhookconfigurations"] where self.followsWebhooks {
            for configuration in await self.evidence.list(type) ?? [] {
                // A mutating webhook has all the fields of a validating one.
                let hooks = AdmissionRegistrationV1.MutatingWebhookConfiguration(viewing: configuration.json).webhooks
                guard let target = hooks.first(where: { $0.name == name })?.clientConfig.service else { continue }
                let namespace = target.namespace
                let service = target.name
                if let found = await self.evidence.object("services", service, in: namespace) {
                    // The Service may be waiting for pods that this very webhook refuses.
                    return await Investigation(evidence: self.evidence, followsWebhooks: false).causes(of: [found])
                }
                guard await self.evidence.lacks("services", service, in: namespace) else { return [] }
                let message =
                    "its Service \(namespace)/\(service) does not exist; install that again, or correct the webhook"
                return [
                    Cause(
                        configuration,
                        "WebhookServiceMissing",
                        message: message,
                        fix: ["edit", configuration.shortTitle]
                    )
                ]
            }
        }
        return []
    }
}
