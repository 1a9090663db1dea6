package import ControllerRuntime
package import Core
internal import Documents
package import KubernetesAPI
package import KubernetesClient

/// Runs Helm in a Job for each HelmChart, and reports the outcome in the chart's status.
package struct HelmChartController: Controller {
    /// The cluster's settings for charts.
    package struct Settings: Sendable {
        /// The image of the Jobs, which has `helm`, `sh` and `awk`.
        let image: String
        /// The namespaces whose charts are carried out; `*` stands for all.
        let namespaces: [String]
        /// The port at which every node has the API on its loopback.
        let apiPort: Int

        package init(image: String, namespaces: [String], apiPort: Int) {
            self.image = image
            self.namespaces = namespaces
            self.apiPort = apiPort
        }

        func allows(_ namespace: String) -> Bool { self.namespaces.contains { $0 == "*" || $0 == namespace } }
    }

    /// The state of a chart's Job.
    private enum Outcome {
        case waiting(reason: String, message: String)
        case failed(reason: String, message: String)
        case done
    }

    package static let name = "helmchart-controller"
    static let jobRole = "cluster-admin"
    /// It marks the charts for which this controller has run Helm. No other release is uninstalled.
    private static let finalizer = "martlet.io/uninstall-chart"
    /// The charts of a migrated cluster have k3s' finalizer, which nobody else would remove.
    private static let finalizers = [Self.finalizer, "wrangler.cattle.io/on-helm-chart-remove"]
    /// The time for which a run of Helm can delay the handover of its chart: twice Helm's default timeout.
    private static let attemptMax = Duration.seconds(600)

    private let settings: Settings

    package init(_ settings: Settings) { self.settings = settings }

    /// The rules of its role.
    package static var rules: [RBACV1.PolicyRule] {
        let rbac = "rbac.authorization.k8s.io"
        let rules: [(group: String, resources: [String], verbs: [String], names: [String])] = [
            (
                HelmDefinitions.group, ["helmcharts", "helmcharts/status", "helmcharts/finalizers"],
                ["patch", "update"], []
            ),
            ("batch", ["jobs"], ["create", "delete"], []),
            ("", ["secrets", "serviceaccounts"], ["create", "patch", "delete"], []),
            (rbac, ["clusterrolebindings"], ["create", "patch", "delete"], []),
            (rbac, ["clusterroles"], ["bind"], [Self.jobRole]),
            ("", ["events"], ["create", "patch", "update"], []),
        ]
        return rules.map { rule in
            RBACV1.PolicyRule {
                $0.apiGroups = [rule.group]
                $0.resources = rule.resources
                $0.verbs = rule.verbs
                $0.resourceNames = rule.names
            }
        }
    }

    package var watches: [Watch<ObjectKey>] {
        let secrets = Watch<ObjectKey>(CoreV1.Secret.self) { secret, world in
            let users = world.list(HelmChart.self, namespace: secret.metadata.namespace).filter { chart in
                let config = world.get(HelmChartConfig.self, ObjectKey(chart.metadata))
                return [chart.spec, config?.spec].contains { $0?.secretNames.contains(secret.metadata.name) == true }
            }
            return users.map { ObjectKey($0.metadata) }
        }
        let contents = secrets.outlines { [settings] secret in
            let metadata = ObjectMetadata.of(secret)
            return settings.allows(metadata.namespace) && !metadata.name.hasPrefix("sh.helm.release.")
        }
        return [
            .objects(HelmChart.self), .objects(HelmChartConfig.self), contents,
            Watch(BatchV1.Job.self) { job, _ in HelmJobNames.chart(of: job.metadata).map { [$0] } ?? [] },
            Watch(CoreV1.Pod.self, indexes: [.owner]) { pod, _ in
                HelmJobNames.chart(of: pod.metadata).map { [$0] } ?? []
            },
            .reading(CoreV1.Namespace.self),
        ]
    }

    package func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        let isAllowed = self.settings.allows(key.namespace)
        guard let chart = world.get(HelmChart.self, key) else {
            // Jobs are left if somebody has removed the finalizer.
            let names = HelmJobNames(chart: key)
            let jobs = Self.jobs(names, in: world)
            return isAllowed && !jobs.isEmpty ? Self.cleanUp(jobs, names) : Reconciliation()
        }
        guard !chart.isUnmanaged, !chart.hasOtherManager else { return Self.handOver(chart, in: world, now: now) }
        let run = HelmJob(chart: chart, config: world.get(HelmChartConfig.self, key)?.spec, settings: self.settings)
        guard !chart.metadata.isDeleting else { return self.uninstall(run, isAllowed: isAllowed, in: world) }
        guard isAllowed else {
            let text =
                "a chart has an administrator's rights, so only those of some namespaces are installed: move it to "
                + "kube-system and set its targetNamespace, or add \(key.namespace) to --helm-chart-namespaces"
            return Self.refuse(run, reason: "NamespaceNotAllowed", message: text, in: world)
        }
        do {
            let command = try HelmCommand(installing: chart, config: run.config)
            var secretContents: [String] = []
            for name in command.followedSecrets {
                guard let secret = world.get(CoreV1.Secret.self, ObjectKey(namespace: key.namespace, name: name)) else {
                    throw ConfigurationError(description: "the Secret \(name) does not exist")
                }
                // Its resource version also changes when it is encrypted anew, or moves to another store.
                let contents = secret.data.sorted { $0.key < $1.key }.map { "\($0.key)=\(Base64.encode($0.value))" }
                secretContents += [secret.metadata.uid] + contents
            }
            if let claim = Self.claim(chart) { return Reconciliation([claim]) }
            let job = run.job(for: command, secretContents: secretContents)
            return self.keep(job, after: [.apply(run.files(of: command))], of: run, in: world)
        } catch {
            return Self.refuse(run, reason: "InvalidSpec", message: "\(error)", in: world)
        }
    }

    /// Returns the write that gives a chart the finalizer, and keeps other controllers from it; nil if that is done.
    private static func claim(_ chart: HelmChart) -> Write? {
        let finalizers = chart.metadata.finalizers
        let isClaimed = chart.metadata.annotations[HelmChart.managerAnnotation] != nil
        guard !isClaimed || !finalizers.contains(Self.finalizer) else { return nil }
        let annotations: JSONValue = [HelmChart.managerAnnotation: .string(HelmChart.ownManager)]
        return Self.setFinalizers((finalizers + [Self.finalizer]).distinct, annotations: annotations, of: chart)
    }

    /// Ends all work on a chart, and leaves its release as it is. Another controller's Jobs and finalizer stay.
    private static func handOver(_ chart: HelmChart, in world: borrowing World, now: Instant) -> Reconciliation {
        let names = HelmJobNames(chart: ObjectKey(chart.metadata))
        // The Jobs of k3s' controller have the same names, but that annotation only on their pods.
        let jobs = Self.jobs(names, in: world).filter { $0.metadata.annotations[HelmJob.digestAnnotation] != nil }
        if let installing = jobs.first(where: { ObjectKey($0.metadata) == names.install }),
            let deadline = Self.attemptDeadline(of: installing, in: world, now: now)
        {
            // A Helm that is cut off leaves its release pending, and no further Job would repair that.
            var later = Reconciliation()
            later.requeue(at: deadline)
            return later
        }
        let own = chart.hasOtherManager ? [Self.finalizer] : Self.finalizers
        let rest = chart.metadata.finalizers.filter { !own.contains($0) }
        let release = rest == chart.metadata.finalizers ? [] : [Self.setFinalizers(rest, of: chart)]
        guard jobs.isEmpty, release.isEmpty else { return Self.cleanUp(jobs, names, release: release) }
        // Nobody would keep the conditions true.
        guard !chart.hasOtherManager, chart.status?.conditions != nil else { return Reconciliation() }
        var changed = chart
        changed.status = HelmChart.Status()
        return Reconciliation([.updateStatus(changed).tolerating(.notFound)])
    }

    /// Returns the time until which a Job's running Helm is waited for; nil if none runs, or its time is over.
    private static func attemptDeadline(of job: BatchV1.Job, in world: borrowing World, now: Instant) -> Instant? {
        let containers = world.list(CoreV1.Pod.self, by: .owner, job.metadata.uid).flatMap(\.status.containerStatuses)
        // The start is by the node's clock, which may be far ahead.
        let starts = containers.compactMap { $0.state.running?.startedAt.instant }.filter { $0 < now + Self.attemptMax }
        return starts.map { $0 + Self.attemptMax }.first { $0 > now }
    }

    /// Takes the rights of a chart's Jobs, and deletes those last: a finalizer without them would start another.
    private static func cleanUp(_ jobs: [BatchV1.Job], _ names: HelmJobNames, release: [Write] = []) -> Reconciliation {
        let rights = [Write.delete(names.binding), .delete(names.account)]
        return Reconciliation(rights + release + jobs.map { .delete($0, propagation: .background) })
    }

    private static func jobs(_ names: HelmJobNames, in world: borrowing World) -> [BatchV1.Job] {
        let found = [world.get(BatchV1.Job.self, names.install), world.get(BatchV1.Job.self, names.delete)]
        return found.compactMap(\.self).filter { HelmJobNames.chart(of: $0.metadata) == names.chart }
    }

    /// Reports that a chart cannot be installed, and ends a Job that still runs for it, with its rights.
    private static func refuse(_ run: HelmJob, reason: String, message: String, in world: borrowing World)
        -> Reconciliation
    {
        let report = Self.report(.failed(reason: reason, message: message), of: run.chart)
        guard !report.isEmpty else { return Reconciliation() }
        var writes = [Write.delete(run.names.binding)]
        if let job = world.get(BatchV1.Job.self, run.names.install), Self.end(of: job) == nil {
            writes.append(.delete(job, propagation: .foreground))
        }
        return Reconciliation(writes + report)
    }

    /// Starts a Job in the place of one that differs, or reports how far it is.
    private func keep(_ job: BatchV1.Job, after preparations: [Write], of run: HelmJob, in world: borrowing World)
        -> Reconciliation
    {
        let name = job.metadata.name
        let starting = Outcome.waiting(reason: "Running", message: "the Job \(name) runs Helm")
        let digest = job.metadata.annotations[HelmJob.digestAnnotation]
        guard let found = world.get(BatchV1.Job.self, ObjectKey(job.metadata)) else {
            var result = Reconciliation(
                preparations + [.apply(run.names.account), .apply(run.names.binding), .create(job)]
            )
            result.conclusion = { failure in
                let outcome = failure.map { Outcome.failed(reason: "JobNotCreated", message: "\($0)") } ?? starting
                return Self.report(outcome, of: run.chart, job: name).first
            }
            return result
        }
        guard found.metadata.annotations[HelmJob.digestAnnotation] == digest, !found.metadata.isDeleting else {
            // Two runs of Helm must not overlap, so the Job stays until its pod is gone.
            let deletion = found.metadata.isDeleting ? [] : [Write.delete(found, propagation: .foreground)]
            return Reconciliation(Self.report(starting, of: run.chart, job: name) + deletion)
        }
        let outcome = Self.outcome(of: found, in: world) ?? starting
        let report = Self.report(outcome, of: run.chart, job: name)
        let hasEnded = Self.end(of: found) != nil
        // The rights go before the report, so that a failure to take them is retried.
        return Reconciliation(hasEnded && !report.isEmpty ? [.delete(run.names.binding)] + report : report)
    }

    private func uninstall(_ run: HelmJob, isAllowed: Bool, in world: borrowing World) -> Reconciliation {
        let chart = run.chart
        guard chart.metadata.finalizers.contains(where: Self.finalizers.contains) else { return Reconciliation() }
        if let installing = world.get(BatchV1.Job.self, run.names.install) {
            return Reconciliation(installing.metadata.isDeleting ? [] : [.delete(installing, propagation: .foreground)])
        }
        let found = world.get(BatchV1.Job.self, run.names.delete)
        // No Job can start in a namespace that is being deleted.
        let namespace = world.get(CoreV1.Namespace.self, ObjectKey(name: chart.metadata.namespace))
        let isOurs = isAllowed && chart.hasSource && chart.metadata.finalizers.contains(Self.finalizer)
        if isOurs, namespace?.metadata.isDeleting == false, found.flatMap(Self.end)?.type != .complete {
            return self.keep(run.job(for: HelmCommand(uninstalling: chart)), after: [], of: run, in: world)
        }
        let rest = chart.metadata.finalizers.filter { !Self.finalizers.contains($0) }
        return Self.cleanUp(Self.jobs(run.names, in: world), run.names, release: [Self.setFinalizers(rest, of: chart)])
    }

    private static func end(of job: BatchV1.Job) -> BatchV1.JobCondition? {
        job.status.conditions.first { [.complete, .failed].contains($0.type) && $0.status == .true }
    }

    /// Returns nil while Helm runs for the first time.
    private static func outcome(of job: BatchV1.Job, in world: borrowing World) -> Outcome? {
        let end = Self.end(of: job)
        guard end?.type != .complete else { return .done }
        let containers = world.list(CoreV1.Pod.self, by: .owner, job.metadata.uid).flatMap(\.status.containerStatuses)
        let exits = containers.flatMap { [$0.state.terminated, $0.lastState.terminated] }.compactMap(\.self)
        let failure = exits.first { $0.exitCode != 0 }.map { exit in
            let lines = exit.message.parts("\n")
            return lines.dropFirst(lines.lastIndex { $0.hasPrefix("Error: ") } ?? 0).joined(separator: " ")
        }
        if let end { return .failed(reason: "JobFailed", message: failure ?? end.message) }
        if let failure { return .failed(reason: "HelmFailed", message: failure) }
        let waiting = containers.compactMap(\.state.waiting).first { !$0.message.isEmpty }
        return waiting.map { .waiting(reason: $0.reason, message: $0.message) }
    }

    /// Returns the update of a chart's status; none if it says so already.
    private static func report(_ outcome: Outcome, of chart: HelmChart, job: String? = nil) -> [Write] {
        var failed = HelmChart.Condition(type: "Failed", status: "False")
        let ready: HelmChart.Condition
        switch outcome {
        case .done: ready = .init(type: "Ready", status: "True", reason: "Installed")
        case .waiting(let reason, let text):
            ready = .init(type: "Ready", status: "False", reason: reason, message: text)
        case .failed(let reason, let text):
            failed = .init(type: "Failed", status: "True", reason: reason)
            ready = .init(type: "Ready", status: "False", reason: reason, message: text)
        }
        let created = HelmChart.Condition(type: "JobCreated", status: job == nil ? "False" : "True")
        var changed = chart
        changed.status = HelmChart.Status(jobName: job, conditions: [created, failed, ready])
        guard changed.status != chart.status else { return [] }
        var write = Write.updateStatus(changed).tolerating(.notFound)
        if case .failed(let reason, let text) = outcome {
            write.onSuccess = EventNote(object: chart, type: .warning, reason: reason, message: text)
        }
        return [write]
    }

    private static func setFinalizers(_ finalizers: [String], annotations: JSONValue = [:], of chart: HelmChart)
        -> Write
    {
        let metadata: JSONValue = [
            "annotations": annotations,
            "resourceVersion": .string(chart.metadata.resourceVersion),
            "finalizers": .array(finalizers.map { .string($0) }),
        ]
        return .patch(chart, merging: ["metadata": metadata]).tolerating(.notFound)
    }
}

extension HelmChart.Spec {
    /// The Secrets whose contents become files of the Job.
    fileprivate var secretNames: [String] {
        ((self.valuesSecrets ?? []).map(\.name) + [self.dockerRegistrySecret?.name]).compactMap(\.self)
    }
}
