internal import APIRules
internal import ClientSession
internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

extension Investigation {
    func workload(_ workload: Manifest) async -> Cause? {
        let counts = workload.podCounts
        let ready = counts.ready
        let wanted = counts.wanted
        let kind = workload.resource.kind
        let sets = kind == "Deployment" ? await self.evidence.dependents(AppsV1.ReplicaSet.self, of: workload) : []
        let owners: [any NamedObject] = kind == "Deployment" ? sets.filter { $0.spec.replicas != 0 } : [workload]
        let isRollingOut = kind == "Deployment" && counts.updated < max(wanted, counts.existing)
        if kind == "DaemonSet", wanted == 0, counts.isObserved {
            let spec = workload.asDeployment.spec.template.spec
            // Charts bring DaemonSets for hardware that no node has, so a scan reports only a typing error.
            let nodes = await self.evidence.list(CoreV1.Node.self) ?? []
            let isMistyped = nodes.contains { spec.nodeSelector.corrected(after: $0.metadata.labels) != nil }
            return await self.isThorough || isMistyped ? self.placement(of: spec, for: workload, verdict: "") : nil
        }
        if isRollingOut, workload.asDeployment.spec.paused {
            let fix = ["rollout", "resume", workload.shortTitle]
            return Cause(workload, .paused, message: "its rollout is paused", fix: fix)
        }
        var causes: [Cause] = []
        for owner in owners {
            let own = await self.shortfall(of: owner, wanted: (owner as? AppsV1.ReplicaSet)?.spec.replicas ?? wanted)
            // The pods of several ReplicaSets often have the same problem.
            let known = causes.map { $0.roots.map(\.message) }
            causes += own.filter { !known.contains($0.roots.map(\.message)) }
        }
        guard ready < wanted || isRollingOut else {
            return Self.chain(workload, .unsteady, message: "its pods are ready now, but not well", to: causes)
                ?? self.heldBackUpdate(of: workload)
        }
        let symptom = ready < wanted ? "\(ready) of \(wanted) pods are ready" : "its rollout has not finished"
        if let chain = Self.chain(workload, .podsNotReady, message: symptom, to: causes) { return chain }
        return await self.unknown(workload, symptom: symptom, details: [workload.failingCondition?.message ?? ""])
    }

    /// Returns the cause if the update strategy of a StatefulSet or a DaemonSet leaves pods at a former template.
    private func heldBackUpdate(of workload: Manifest) -> Cause? {
        guard self.isThorough, ["StatefulSet", "DaemonSet"].contains(workload.resource.kind) else { return nil }
        // A DaemonSet's strategy has the same type.
        let strategy = AppsV1.StatefulSet(viewing: workload.json).spec.updateStrategy
        let partition = strategy.rollingUpdate?.partition ?? 0
        let counts = workload.podCounts
        let outdated = Int(counts.wanted) - Int(counts.updated)
        guard outdated > 0 else { return nil }
        let symptom = "\(outdated) of its pods have a former template"
        if strategy.type == .onDelete {
            return Cause(
                workload,
                .updatesOnDelete,
                message: "\(symptom): with the updateStrategy OnDelete, you must delete them"
            )
        }
        guard partition > 0 else { return nil }
        let fix = workload.setting("/spec/updateStrategy/rollingUpdate/partition", to: 0)
        return Cause(workload, .partitioned, message: "\(symptom), since its partition is \(partition)", fix: fix)
    }

    /// Returns the end of the verdict on an object that is meant to do nothing at present. A `CannotSleep` event is not
    /// a cause, since the workload serves, and the event outlives its reason.
    func note(for object: Manifest) async -> String? {
        if object.resource.objectPrefix == "persistentvolumeclaim",
            CoreV1.PersistentVolumeClaim(viewing: object.json).status.phase == .pending
        {
            return ": it waits for the first pod that uses it (WaitForFirstConsumer), or for its new volume"
        }
        // Jobs and many custom kinds have the same field.
        let cronJob = BatchV1.CronJob(viewing: object.json)
        if cronJob.spec.suspend == true { return ", but it is suspended" }
        if object.resource.objectPrefix == "cronjob.batch" {
            let zone = cronJob.spec.timeZone ?? "the control plane's time zone, since it has no timeZone"
            let last = cronJob.status.lastScheduleTime.map { "it last ran \(self.evidence.age(of: $0.seconds))" }
            return
                ": \(last ?? "it has not been due yet"), and its schedule counts in \(zone)"
        }
        let isIdle = object.asDeployment.spec.replicas == 0
        guard object.metadata.annotations["martlet.io/sleep-after"] != nil else {
            return isIdle ? ", but it is scaled to 0 replicas" : nil
        }
        let latest = await self.evidence.event("CannotSleep", "Sleeping", about: object)
        if let latest, await latest == self.evidence.event("CannotSleep", about: object) {
            return ", but it has lately been unable to sleep: \(latest)"
        }
        return isIdle ? ": it sleeps until a client connects" : nil
    }

    func job(_ job: Manifest) async -> Cause? {
        let spec = BatchV1.Job(viewing: job.json).spec
        if let failure = job.condition("Failed"), failure.status == .true {
            // The pods that a deadline has ended are not its cause.
            let pods =
                failure.reason == "DeadlineExceeded" ? [] : await self.evidence.dependents(CoreV1.Pod.self, of: job)

            return Cause(
                job,
                .jobFailed,
                message: failure.reason == "DeadlineExceeded"
                    ? "it was ended after its activeDeadlineSeconds of \(spec.activeDeadlineSeconds ?? 0)"
                    : "it has failed",
                details: [failure.message],
                causes: await self.pods(pods)
            )
        }
        guard job.condition("Complete")?.status != .true, spec.suspend != true else { return nil }
        return Self.chain(
            job,
            .podsNotReady,
            message: "it does not complete",
            to: await self.shortfall(of: job, wanted: 1)
        )
    }

    func cronJob(_ cronJob: Manifest) async -> Cause? {
        await self.latestRun(of: cronJob) ?? self.impossibleSchedule(of: cronJob)
    }

    /// A scan leaves it out, since some people write the 31st of February to start a CronJob only by hand.
    private func impossibleSchedule(of cronJob: Manifest) -> Cause? {
        let text = BatchV1.CronJob(viewing: cronJob.json).spec.schedule
        guard self.isThorough, let schedule = CronSchedule(text),
            schedule.next(after: SystemWallClock().now(), offset: { _ in .zero }) == nil
        else { return nil }
        let message = "it is never due, since its schedule \(text) names a day that does not exist"
        return Cause(cronJob, .neverDue, message: message, fix: cronJob.setting("/spec/schedule", to: "SCHEDULE"))
    }

    private func latestRun(of cronJob: Manifest) async -> Cause? {
        let jobs = await self.evidence.dependents(BatchV1.Job.self, of: cronJob)
        guard
            let latest = jobs.max(by: { $0.metadata.creationTimestamp.seconds < $1.metadata.creationTimestamp.seconds })
        else { return nil }
        let causes = await self.causes(of: [Manifest(latest)])
        let start = latest.metadata.creationTimestamp.seconds
        guard !BatchV1.CronJob(viewing: cronJob.json).status.active.isEmpty,
            await self.evidence.event("JobAlreadyActive", about: cronJob, since: start.plus(1)) != nil
        else { return Self.chain(cronJob, .unwell, message: "its latest Job is unwell", to: causes) }
        let message =
            "it skips its runs, since its concurrencyPolicy is Forbid and \(latest.shortTitle), which began "
            + "\(self.evidence.age(of: start)), has not ended"
        let fix = cronJob.setting("/spec/jobTemplate/spec/activeDeadlineSeconds", to: "SECONDS")
        return Cause(cronJob, .jobStillRuns, message: message, fix: causes.isEmpty ? fix : nil, causes: causes)
    }

    /// Returns the causes of the pods that are unwell, with one pod for all that have the same reasons.
    func pods(_ pods: [CoreV1.Pod]) async -> [Cause] {
        var causes: [Cause] = []
        var known: Set<[Cause.Reason]> = []
        var count = 0
        var investigation = self
        for pod in pods.filter({ !$0.isReady }) + pods.filter(\.isReady) where count < Self.podsMax {
            // The log of one ready pod stands for those of the others.
            defer { if pod.isReady { investigation.isThorough = false } }
            guard let cause = pod.isBeingDeleted ? await self.lateDeletion(of: pod) : await investigation.pod(pod)
            else {
                continue
            }
            count += 1
            if known.insert(cause.roots.map(\.reason)).inserted { causes.append(cause) }
        }
        // A pod that only starts is no problem beside one that has failed.
        let failures = causes.filter { $0.reason != .starting }
        return failures.isEmpty ? causes : failures
    }

    private func lateDeletion(of pod: CoreV1.Pod) async -> Cause? {
        let isLate = pod.metadata.deletionTimestamp.map { $0.seconds < self.evidence.now - Self.reactionTime } == true
        return isLate ? await self.cause(of: Manifest(pod)) : nil
    }

    /// Explains why the pods of a ReplicaSet, a StatefulSet, a DaemonSet or a Job are too few or unwell.
    private func shortfall(of owner: some NamedObject, wanted: Int32) async -> [Cause] {
        let all = await self.evidence.dependents(CoreV1.Pod.self, of: owner)
        let active = all.filter(\.isActive)
        // Pods that have ended stay until somebody deletes them.
        let recent = all.filter {
            !$0.status.hasTerminalPhase || $0.lastChangeSeconds > self.evidence.now - Self.recentPast
        }
        var causes = await self.pods(active.isEmpty ? all : recent)
        if let set = owner as? Manifest, set.resource.kind == "StatefulSet" {
            causes = causes.map { Self.outdated($0, of: set) }
        }
        if active.count < wanted, let rejection = await self.evidence.event("FailedCreate", about: owner) {
            return await [self.rejection(rejection, of: owner)] + causes
        }
        guard causes.isEmpty, active.count < wanted, let leaving = all.first(where: \.isBeingDeleted) else {
            return causes
        }
        return await self.causes(of: [Manifest(leaving)])
    }

    /// A StatefulSet replaces no pod while one is not ready, so fixing its template is not enough.
    private static func outdated(_ cause: Cause, of set: Manifest) -> Cause {
        guard let pod = cause.subject as? CoreV1.Pod, !pod.isReady, cause.reason != .starting, cause.causes.isEmpty,
            pod.metadata.labels["controller-revision-hash"]
                != AppsV1.StatefulSet(viewing: set.json).status.updateRevision
        else { return cause }
        return Cause(
            pod,
            .podOutdated,
            message: "it has a former template, and is not replaced until it is ready. Delete it to get the new one",
            details: [cause.message],
            fix: ["delete", pod.shortTitle]
        )
    }

    /// Explains the API server's rejection of a workload's pod.
    private func rejection(_ text: String, of owner: some NamedObject) async -> Cause {
        var reason = Cause.Reason.podsRefused
        var why = "the API server refuses its pods"
        var fix = [String]?.none
        var causes = [Cause]()
        var culprit = Cause.Culprit?.none
        if let quota = text.between("exceeded quota: ", ",") {
            reason = .quotaExceeded
            why = "another pod would exceed the quota \(quota)"
            fix = ["edit", "resourcequota/" + quota]
        } else if let quota = text.between("failed quota: ", ":") {
            reason = .quotaNeedsResources
            why = "the quota \(quota) admits only pods with requests or limits"
            fix = [
                "set", "resources", await self.evidence.workload(of: owner).shortTitle,
                text.contains("limits.") ? "--limits=cpu=AMOUNT,memory=AMOUNT" : "--requests=cpu=AMOUNT,memory=AMOUNT",
            ]
        } else if let account = text.between("serviceaccount \"", "\" not found") {
            reason = .serviceAccountMissing
            why = "there is no service account \(account)"
            fix = ["create", "serviceaccount", "--", account]
            culprit = .init(type: "serviceaccounts", name: account, namespace: owner.namespace)
        } else if text.contains("violates PodSecurity") {
            reason = .podSecurity
            why = "its pods break the namespace's Pod Security level"
            fix = ["edit", await self.evidence.workload(of: owner).shortTitle]
        } else if let name = text.between("failed calling webhook \"", "\"") {
            reason = .webhookFails
            why = "its pods cannot be admitted, since the webhook \(name) fails"
            causes = await self.webhook(name)
        }
        var cause = Cause(owner, reason, message: why, details: [text], fix: fix, causes: causes, culprit: culprit)
        guard text.contains("limit") else { return cause }
        for range in await self.evidence.list(CoreV1.LimitRange.self, in: owner.namespace) ?? [] {
            let limits = range.spec.underlying.jsonValue.text
            cause.clues.append("the LimitRange \(range.metadata.name) sets defaults and bounds: \(limits)")
        }
        return cause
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
                    var inner = self
                    inner.followsWebhooks = false
                    return await inner.causes(of: [found])
                }
                guard await self.evidence.lacks("services", service, in: namespace) else { return [] }
                let message =
                    "its Service \(namespace)/\(service) does not exist; install that again, or correct the webhook"
                return [
                    Cause(
                        configuration,
                        .webhookServiceMissing,
                        message: message,
                        fix: ["edit", configuration.shortTitle]
                    )
                ]
            }
        }
        return []
    }
}
