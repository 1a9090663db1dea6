internal import ClientSession
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

extension Investigation {
    /// The time in seconds for which a restart or an eviction may tell of a problem.
    static let recentPast: Int64 = 3600
    /// The exit codes that shells and signals give.
    private static let exitMeanings: [Int32: String] = [
        126: "a command is not executable", 127: "a command was not found", 134: "SIGABRT", 137: "SIGKILL",
        139: "a segmentation fault", 143: "SIGTERM",
    ]

    /// A container's probes, by the word with which the kubelet's events begin.
    private enum Probe: String {
        case liveness = "Liveness"
        case readiness = "Readiness"
        case startup = "Startup"

        var reason: Cause.Reason {
            switch self {
            case .liveness: .livenessProbeFails
            case .readiness: .readinessProbeFails
            case .startup: .startupProbeFails
            }
        }
    }

    func pod(_ pod: CoreV1.Pod) async -> Cause? {
        let phase = pod.status.phase
        guard phase != .succeeded else { return nil }
        guard !pod.isReady else { return await self.unsteadiness(of: pod) }
        guard !pod.spec.nodeName.isEmpty else { return await self.scheduling(of: pod) }
        if phase == .failed, let reason = pod.status.reason.nonEmpty {
            return Cause(pod, .podEnded, message: "its node has ended it (\(reason))", details: [pod.status.message])
        }
        if phase != .failed, let cause = await self.lostNode(of: pod) {
            return Cause(pod, .notReady, message: "its node is not ready", causes: [cause])
        }
        if let cause = await self.memoryUnit(of: pod) { return cause }
        let statuses = pod.status.initContainerStatuses + pod.status.containerStatuses
        let hasStarted = statuses.contains { $0.state.running != nil }
        // The present blocker comes before the way in which a container has ended earlier.
        if !hasStarted, let end = statuses.compactMap(\.lastEnd?.finishedAt.seconds).max(),
            let cause = await self.setup(of: pod, since: end.plus(1))
        {
            return cause
        }
        for status in statuses where !status.ready {
            if let cause = await self.container(status, of: pod) {
                return await self.addingClues(to: cause, about: status.name, in: pod)
            }
        }
        if !hasStarted, let cause = await self.deviceSetup(of: pod) { return cause }
        if !hasStarted, let cause = await self.setup(of: pod, since: .min) { return cause }
        let sidecars = pod.spec.initContainers.filter(\.isSidecar).map(\.name)
        if let running = pod.status.initContainerStatuses.first(where: {
            $0.state.running != nil && !sidecars.contains($0.name)
        }) {
            let name = running.name
            let cause = Cause(
                pod,
                .initContainerRuns,
                message: "it waits for its init container \(name), which still runs",
                details: await self.evidence.lastLines(of: name, in: pod, isPrevious: false)
            )
            return await self.addingClues(to: cause, about: name, in: pod)
        }
        return await self.unreadiness(of: pod)
    }

    /// Returns the cause if a memory limit has the suffix `m`, which looks like megabytes.
    private func memoryUnit(of pod: CoreV1.Pod) async -> Cause? {
        for spec in pod.spec.allContainers {
            guard let limit = spec.resources.limits["memory"], limit.string.hasSuffix("m"), limit.amount.value < 1 << 10
            else { continue }
            let meant = limit.string.dropLast() + "Mi"
            let message =
                "the memory limit \(limit) of container \(spec.name) is in thousandths of a byte"
                + Self.guess(String(meant))
            let fix = await self.change(["set", "resources"], of: pod, "-c", spec.name, "--limits=memory=\(meant)")
            return Cause(pod, .oomKilled, message: message, fix: fix)
        }
        return nil
    }

    private func setup(of pod: CoreV1.Pod, since: Int64) async -> Cause? {
        guard
            let failure = await self.evidence.event(
                "FailedMount",
                "FailedAttachVolume",
                "FailedMapVolume",
                about: pod,
                since: since
            )
        else {
            let failure = await self.evidence.event(
                "FailedCreatePodSandBox",
                "NetworkNotReady",
                about: pod,
                since: since
            )
            return failure.map { Cause(pod, .setupFails, message: "its sandbox cannot be set up", details: [$0]) }
        }
        if let cause = await self.deniedCertificate(of: pod) { return cause }
        for name in pod.claimNames where failure.contains("not bound") {
            guard let claim = await self.evidence.object(CoreV1.PersistentVolumeClaim.self, name, in: pod.namespace),
                claim.status.phase == .pending
            else { continue }
            if let cause = await self.claim(claim) {
                return Cause(pod, .setupFails, message: "it waits for a volume", causes: [cause])
            }
            let message =
                "its PVC \(name) waits for the scheduler, which its nodeName bypasses; use a nodeSelector"
            return Cause(pod, .schedulerBypassed, message: message)
        }
        return await self.missingData(failure, of: pod)
            ?? Cause(pod, .setupFails, message: "one of its volumes cannot be mounted", details: [failure])
    }

    /// Explains a pod that is not ready although none of its containers has failed.
    private func unreadiness(of pod: CoreV1.Pod) async -> Cause {
        let statuses = pod.status.containerStatuses
        if let done = statuses.first(where: { $0.state.terminated != nil }),
            let other = statuses.first(where: { $0.state.running != nil })
        {
            let message =
                "container \(done.name) has finished, but \(other.name) still runs, so the pod does not complete. "
                + "If that is a sidecar, make it an init container with restartPolicy: Always"
            return Cause(pod, .sidecarRuns, message: message, fix: await self.change(["edit"], of: pod))
        }
        if pod.condition(.containersReady).status == .true,
            let gate = pod.spec.readinessGates.first(where: { pod.condition($0.conditionType).status != .true })
        {
            let message =
                "it waits for its readiness gate \(gate.conditionType); check the controller that sets that condition"
            return Cause(pod, .readinessGated, message: message)
        }
        let awaited = pod.condition(pod.condition(.initialized).status == .false ? .initialized : .ready)
        guard pod.lastChangeSeconds > self.evidence.now - Self.reactionTime else {
            return await self.unknown(pod, symptom: "it does not become ready", details: [awaited.message])
        }
        return Cause(
            pod,
            .starting,
            message: "it is not ready yet, and nothing has failed",
            details: [awaited.message]
        )
    }

    /// Returns the cause if a pod is ready at this instant, but lacks something or keeps failing.
    private func unsteadiness(of pod: CoreV1.Pod) async -> Cause? {
        if let cause = Self.resources(of: pod) { return cause }
        for status in pod.status.allContainerStatuses where status.restartCount > 0 {
            guard let end = status.lastState.terminated, self.mayRecur(end, in: pod) else { continue }
            let spec = pod.spec.allContainers.first { $0.name == status.name } ?? CoreV1.Container()
            guard var cause = await self.exit(end, of: spec, in: pod, isPrevious: true) else { continue }
            let age = self.evidence.now.minus(end.finishedAt.seconds)
            guard Self.matters(cause, after: status.restartCount, age: age) else { continue }
            cause.message += " (restart \(status.restartCount), \(self.evidence.age(of: end.finishedAt.seconds)))"
            return await self.addingClues(to: cause, about: status.name, in: pod)
        }
        let since = pod.condition(.ready).lastTransitionTime.seconds
        if let cause = await self.lastingWarning(about: pod, since: since) { return cause }
        guard self.isThorough else { return nil }
        if let cause = await self.rivalBudgets(of: pod) { return cause }
        return await self.warning(of: pod)
    }

    /// Returns the cause if the last lines of a ready pod are errors to which there is a clue. Errors alone are common.
    private func warning(of pod: CoreV1.Pod) async -> Cause? {
        for spec in pod.spec.containers {
            let lines = await self.evidence.lastLines(of: spec.name, in: pod, isPrevious: false)
            let search = ContainerClues(investigation: self, pod: pod, spec: spec, words: lines)
            guard
                search.says(
                    "error",
                    "fail",
                    "denied",
                    "forbidden",
                    "refused",
                    "timed out",
                    "bad address",
                    "can't",
                    "cannot"
                )
            else { continue }
            var cause = Cause(
                pod,
                .logsErrors,
                message: "it is ready, but container \(spec.name) logs errors",
                details: lines
            )
            cause.clues = await search.all()
            if !cause.clues.isEmpty { return cause }
        }
        return nil
    }

    /// Many programs exit once while they wait for another. That counts only until they have had time to do it again.
    private static func matters(_ cause: Cause, after restarts: Int32, age: Int64) -> Bool {
        restarts > 1 || age < Self.reactionTime || ![.crashes, .finishes].contains(cause.reason)
    }

    /// False once a container has run for much longer than before it ended, or if its whole sandbox was restarted.
    private func mayRecur(_ end: CoreV1.ContainerStateTerminated, in pod: CoreV1.Pod) -> Bool {
        let lifetime = end.finishedAt.seconds.minus(end.startedAt.seconds)
        let window = min(Self.recentPast, max(120, lifetime.times(2)))
        return end.finishedAt.seconds > self.evidence.now - window
            && pod.condition(.podReadyToStartContainers).lastTransitionTime.seconds <= end.startedAt.seconds
    }

    /// Returns the cause of a pod's node, if that is not ready.
    func lostNode(of pod: CoreV1.Pod) async -> Cause? {
        await self.evidence.object(CoreV1.Node.self, pod.spec.nodeName).flatMap { $0.isReady ? nil : Self.node($0) }
    }

    /// Returns a command that changes the workload of a pod; nil if the pod or Job can only be made anew, or if
    /// a file on its node defines it.
    func change(_ verb: [String], of pod: CoreV1.Pod, _ arguments: String...) async -> [String]? {
        guard !pod.isMirror else { return nil }
        let workload = await self.evidence.workload(of: pod)
        guard ["Pod", "Job"].contains(workload.resource.kind) else { return verb + [workload.shortTitle] + arguments }
        return verb == ["set", "image"] ? verb + [pod.shortTitle] + arguments : nil
    }

    // MARK: Containers

    private func container(_ status: CoreV1.ContainerStatus, of pod: CoreV1.Pod) async -> Cause? {
        let name = status.name
        let waiting = status.state.waiting?.message ?? ""
        let spec = pod.spec.allContainers.first { $0.name == name } ?? CoreV1.Container()
        switch status.state.waiting?.reason ?? "" {
        case "ErrImagePull", "ImagePullBackOff", "ErrImageNeverPull", "InvalidImageName":
            if let cause = await self.volumeImage(beside: spec, in: pod, failure: waiting) { return cause }
            let failure =
                await self.evidence.event("Failed", about: pod, container: name, containing: "Failed to pull")
                ?? waiting
            if let cause = await self.needlessPull(of: spec, in: pod, failure: failure) { return cause }
            return await self.image(spec.image, of: name, in: pod, failure: failure)
        case "CreateContainerConfigError", "CreateContainerError":
            if let cause = await self.missingData(waiting, of: pod) { return cause }
            return Cause(
                pod,
                .cannotStart,
                message: "container \(name) cannot be created",
                details: [waiting],
                fix: await self.change(["edit"], of: pod)
            )
        case "PostStartHookError": return await self.postStart(of: name, in: pod, since: .min)
        // Such a container waits for its pod's volumes, however it ended before.
        case "ContainerCreating", "PodInitializing": return await self.postStart(of: name, in: pod, since: .min)
        default: break
        }
        // A container that is killed again and again fails its readiness probe, too.
        if let end = status.lastState.terminated, self.mayRecur(end, in: pod),
            let cause = await self.killing(of: name, in: pod, before: end)
        {
            return cause
        }
        if status.state.running != nil {
            let probe: Probe = status.started == true ? .readiness : .startup
            if let cause = await self.probe(probe, of: name, in: pod) { return cause }
        }
        guard let end = status.lastEnd else { return nil }
        return await self.exit(end, of: spec, in: pod, isPrevious: status.state.terminated == nil)
    }

    private func exit(
        _ end: CoreV1.ContainerStateTerminated,
        of spec: CoreV1.Container,
        in pod: CoreV1.Pod,
        isPrevious: Bool
    ) async -> Cause? {
        let name = spec.name
        let code = end.exitCode
        let isInit = spec.restartPolicy == nil && pod.spec.initContainers.contains { $0.name == name }
        let policy = isInit ? .onFailure : spec.restartPolicy ?? pod.spec.restartPolicy
        if let cause = await self.postStart(of: name, in: pod, since: end.startedAt.seconds) { return cause }
        guard code != 0 || policy == .always else { return nil }
        // The exit code of such a container is the kubelet's invention.
        if end.reason == "RestartingAllContainers" {
            return Cause(pod, .restartRule, message: "an exit has matched a rule that restarts all of its containers")
        }
        let limit = spec.resources.limits["memory"]?.amount
        if end.reason == "OOMKilled", limit == nil, let limit = pod.spec.resources?.limits["memory"] {
            let message = "container \(name) ran out of memory at its pod's limit of \(limit)"
            return Cause(pod, .oomKilled, message: message, fix: await self.change(["edit"], of: pod))
        }
        if end.reason == "OOMKilled" {
            let more = limit.map { Quantity($0.value.times(2), format: .binarySI).description } ?? "AMOUNT"
            let message = "container \(name) ran out of memory" + (limit.map { " at its limit of \($0)" } ?? "")
            return Cause(
                pod,
                .oomKilled,
                message: message,
                fix: await self.change(["set", "resources"], of: pod, "-c", name, "--limits=memory=\(more)")
            )
        }
        if ["StartError", "ContainerCannotRun"].contains(end.reason) {
            return Cause(
                pod,
                .cannotStart,
                message: "the command of container \(name) cannot be started",
                details: [end.message],
                fix: await self.change(["edit"], of: pod)
            )
        }
        if let cause = await self.killing(of: name, in: pod, before: end) { return cause }
        let message =
            code == 0
            ? "container \(name) finishes, and is restarted; run it as a Job, or keep it in the foreground"
            : "container \(name) last exited with code \(code)" + (Self.exitMeanings[code].map { " (\($0))" } ?? "")
        return Cause(
            pod,
            code == 0 ? .finishes : .crashes,
            message: message,
            details: (end.message.parts("\n").suffix(5)
                + (await self.evidence.lastLines(of: name, in: pod, isPrevious: isPrevious))).distinct
        )
    }

    /// Returns the cause if a probe has had a container killed.
    private func killing(of name: String, in pod: CoreV1.Pod, before end: CoreV1.ContainerStateTerminated) async
        -> Cause?
    {
        for probe in [Probe.liveness, .startup] {
            let words = "failed \(probe.rawValue.lowercased()) probe"
            guard
                await self.evidence.event(
                    "Killing",
                    about: pod,
                    container: name,
                    containing: words,
                    since: end.startedAt.seconds
                ) != nil,
                var cause = await self.probe(probe, of: name, in: pod)
            else { continue }
            cause.message += ", and is killed after \(end.finishedAt.seconds.minus(end.startedAt.seconds)) s"
            return cause
        }
        return nil
    }

    private func postStart(of container: String, in pod: CoreV1.Pod, since: Int64) async -> Cause? {
        guard
            let failure = await self.evidence.event(
                "FailedPostStartHook",
                about: pod,
                container: container,
                since: since
            )
        else { return nil }
        let message = "container \(container) is killed, since its postStart hook fails"
        return Cause(
            pod,
            .postStartHookFails,
            message: message,
            details: [failure],
            fix: await self.change(["edit"], of: pod)
        )
    }

    private func probe(_ kind: Probe, of container: String, in pod: CoreV1.Pod) async -> Cause? {
        guard
            let failure = await self.evidence.event(
                "Unhealthy",
                about: pod,
                container: container,
                containing: "\(kind.rawValue) probe"
            )
        else { return nil }
        let lines = await self.evidence.lastLines(of: container, in: pod, isPrevious: false)
        return Cause(
            pod,
            kind.reason,
            message: "container \(container) fails its \(kind.rawValue.lowercased()) probe",
            details: [failure] + lines.suffix(2),
            fix: await self.change(["edit"], of: pod)
        )
    }

    /// Returns the cause if the kubelet's message is about a missing Secret, ConfigMap or key.
    private func missingData(_ text: String, of pod: CoreV1.Pod) async -> Cause? {
        for (kind, generator) in [("Secret", ["secret", "generic"]), ("ConfigMap", ["configmap"])] {
            let type = kind.lowercased()
            if text.contains("\" not found"), let name = text.between("\(type) \"", "\"") {
                guard await self.evidence.object(type + "s", name, in: pod.namespace) == nil else { return nil }
                let guess = Self.guess(await self.evidence.similar(type + "s", to: name, in: pod.namespace))
                return Cause(
                    pod,
                    kind == "Secret" ? .secretMissing : .configMapMissing,
                    message: "there is no \(kind) \(name)\(guess)",
                    fix: ["create"] + generator + ["--from-literal=KEY=VALUE", "--", name],
                    culprit: .init(type: type + "s", name: name, namespace: pod.namespace)
                )
            }
            if let key = text.between("couldn't find key ", " "),
                let name = text.cut(at: " in \(kind) ").tail?.parts("/").last
            {
                let patch: JSONValue = [kind == "Secret" ? "stringData" : "data": [key: "VALUE"]]
                // The keys of a Secret cannot be read without its values.
                let map =
                    kind == "Secret" ? nil : await self.evidence.object(CoreV1.ConfigMap.self, name, in: pod.namespace)
                let guess = Self.guess(Spelling.similar(to: key, among: map?.data.keys.sorted() ?? []).first)
                return Cause(
                    pod,
                    .keyMissing,
                    message: "the \(kind) \(name) has no key \(key)\(guess)",
                    fix: ["patch", "\(type)/\(name)", "-p", patch.text],
                    culprit: .init(type: type + "s", name: name, namespace: pod.namespace, key: key)
                )
            }
        }
        return nil
    }

    static func guess(_ name: String?) -> String { name.map { " (did you mean \($0)?)" } ?? "" }
}

extension CoreV1.Pod {
    var isReady: Bool { self.condition(.ready).status == .true }
    /// True if the pod has neither ended nor been deleted.
    var isActive: Bool { !self.isBeingDeleted && !self.status.hasTerminalPhase }

    /// The time at which one of its conditions has last changed, in seconds since the epoch.
    var lastChangeSeconds: Int64 {
        self.status.conditions.map(\.lastTransitionTime.seconds).max() ?? self.metadata.creationTimestamp.seconds
    }

    /// The scheduler's reasons against the nodes, without its account of how it tried to make room.
    var schedulerVerdict: String {
        // Before Kubernetes 1.37, that account began with a remark on ResourceClaims.
        [" preemption:", " no new claims to deallocate", " still not schedulable"]
            .reduce(self.condition(.podScheduled).message) { $0.cut(at: $1).head }
    }

    /// The names of the pod's PVCs.
    var claimNames: [String] { self.spec.volumes.compactMap(self.claimName) }

    /// The ports that the pod's containers declare.
    var containerPorts: [CoreV1.ContainerPort] { (self.spec.containers + self.spec.initContainers).flatMap(\.ports) }

    /// Returns the condition of a type; an empty one if there is none.
    func condition(_ type: CoreV1.PodConditionType) -> CoreV1.PodCondition {
        self.status.condition(type) ?? CoreV1.PodCondition()
    }

    /// Returns the number of a port that is given by its number or name; nil for an unknown name.
    func portNumber(_ port: IntStr.IntOrString) -> Int64? {
        guard port.isString else { return Int64(port.intVal) }
        return self.containerPorts.first { $0.name == port.strVal }.map { Int64($0.containerPort) }
    }
}

extension CoreV1.ContainerStatus {
    fileprivate var lastEnd: CoreV1.ContainerStateTerminated? { self.state.terminated ?? self.lastState.terminated }
}

extension MetaV1.LabelSelector {
    /// False also for a selector that is invalid.
    func selects(_ labels: [String: String]) -> Bool { (try? LabelSelector(self))?.matches(labels) == true }
}

extension MetaV1.ObjectMeta {
    func hasLabels(_ wanted: [String: String]) -> Bool {
        let labels = self.labels
        return wanted.allSatisfy { labels[$0.key] == $0.value }
    }
}
