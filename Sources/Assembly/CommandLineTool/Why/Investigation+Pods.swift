internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

extension Investigation {
    func pod(_ pod: CoreV1.Pod) async -> Cause? {
        let phase = pod.status.phase
        guard phase != .succeeded else { return nil }
        guard !pod.isReady else { return Self.resources(of: pod) }
        guard !pod.spec.nodeName.isEmpty else { return await self.scheduling(of: pod) }
        if phase == .failed, let reason = pod.status.reason.nonEmpty {
            return Cause(pod, "PodEnded", message: "its node has ended it (\(reason))", details: [pod.status.message])
        }
        if phase != .failed, let cause = await self.lostNode(of: pod) {
            return Cause(pod, "NotReady", message: "its node is not ready", causes: [cause])
        }
        let statuses = pod.status.initContainerStatuses + pod.status.containerStatuses
        for status in statuses where !status.ready {
            if let cause = await self.container(status, of: pod) { return cause }
        }
        let hasStarted = statuses.contains { $0.state.running != nil }
        if !hasStarted, let cause = await self.deviceSetup(of: pod) { return cause }
        if !hasStarted,
            let failure = await self.evidence.event(
                "FailedMount",
                "FailedAttachVolume",
                "FailedCreatePodSandBox",
                "NetworkNotReady",
                about: pod
            )
        {
            return await self.missingData(failure, of: pod)
                ?? Cause(pod, "SetupFails", message: "its volumes or its network cannot be set up", details: [failure])
        }
        let sidecars = pod.spec.initContainers.filter { $0.restartPolicy == .always }.map(\.name)
        if let running = pod.status.initContainerStatuses.first(where: {
            $0.state.running != nil && !sidecars.contains($0.name)
        }) {
            let name = running.name
            return Cause(
                pod,
                "InitContainerRuns",
                message: "it waits for its init container \(name), which still runs",
                details: await self.evidence.lastLines(of: name, in: pod, isPrevious: false)
            )
        }
        let awaited = pod.condition(pod.condition(.initialized).status == .false ? .initialized : .ready)
        let message = "it is not ready yet, and nothing has failed"
        return Cause(pod, "Starting", message: message, details: [awaited.message])
    }

    /// Returns the cause of a pod's node, if that is not ready.
    func lostNode(of pod: CoreV1.Pod) async -> Cause? {
        await self.evidence.object(CoreV1.Node.self, pod.spec.nodeName).flatMap { $0.isReady ? nil : Self.node($0) }
    }

    /// Returns a command that changes the workload of a pod; nil if the pod or Job can only be made anew, or if
    /// a file on its node defines it.
    private func change(_ verb: [String], of pod: CoreV1.Pod, _ arguments: String...) async -> [String]? {
        guard !pod.isMirror else { return nil }
        let workload = await self.evidence.workload(of: pod)
        guard ["Pod", "Job"].contains(workload.resource.kind) else { return verb + [workload.shortTitle] + arguments }
        return verb == ["set", "image"] ? verb + [pod.shortTitle] + arguments : nil
    }

    // MARK: Scheduling

    private func scheduling(of pod: CoreV1.Pod) async -> Cause {
        if let gate = pod.spec.schedulingGates.first {
            return Cause(pod, "SchedulingGated", message: "it waits for the scheduling gate \(gate.name)")
        }
        for name in pod.claimNames {
            if await self.evidence.lacks("persistentvolumeclaims", name, in: pod.namespace) {
                return Cause(
                    pod,
                    "ClaimMissing",
                    message: "there is no PVC named \(name)"
                        + Self.guess(await self.evidence.similar("persistentvolumeclaims", to: name, in: pod.namespace))
                )
            }
            if let claim = await self.evidence.object("persistentvolumeclaims", name, in: pod.namespace),
                let cause = await self.cause(of: claim)
            {
                return Cause(pod, "Unschedulable", message: "it waits for a volume", causes: [cause])
            }
        }
        if let cause = await self.devices(of: pod) { return cause }
        guard let verdict = pod.schedulerVerdict.nonEmpty else {
            return Cause(
                pod,
                "NotScheduled",
                message: "the scheduler \(pod.spec.schedulerName) has not looked at it; check that it runs"
            )
        }
        // The scheduler gives a reason for every node. That of the nodes which came furthest is the one to mend.
        if let name = verdict.between("Insufficient ", " ").map({ String($0.dropLast()) }) {
            let amount = PodResources.requests(of: pod.spec)[name]
            let message =
                "no node has room for its request of \(amount?.description ?? "some") \(name); "
                + "ask for less, or add a node"
            return Cause(
                pod,
                "NoRoom",
                message: message,
                details: [verdict],
                fix: pod.spec.resources?.requests[name] == nil
                    ? await self.change(["set", "resources"], of: pod, "--requests=\(name)=AMOUNT")
                    : await self.change(["edit"], of: pod)
            )
        }
        return await self.placement(of: pod, verdict: verdict)
            ?? Cause(pod, "Unschedulable", message: "no node suits it", details: [verdict])
    }

    /// Returns the cause if labels or taints keep a pod off all nodes.
    private func placement(of pod: CoreV1.Pod, verdict: String) async -> Cause? {
        guard let all = await self.evidence.list(CoreV1.Node.self) else { return nil }
        let spec = pod.spec
        let nodes = all.filter { $0.metadata.hasLabels(spec.nodeSelector) }
        if nodes.isEmpty, !all.isEmpty {
            let labels = spec.nodeSelector.map { "\($0.key)=\($0.value)" }.sorted()
            return Cause(
                pod,
                "NoMatchingNode",
                message: "no node has the labels of its nodeSelector, \(labels.joined(separator: ","))",
                fix: ["label", "node/NODE"] + labels
            )
        }
        let barred = nodes.compactMap { node in
            node.spec.taints.first { taint in
                taint.effect != .preferNoSchedule && !spec.tolerations.contains { $0.tolerates(taint) }
            }.map { (node: node, taint: $0) }
        }
        guard barred.count == nodes.count,
            let (node, taint) = barred.first(where: { !$0.taint.key.hasPrefix("node-role.") }) ?? barred.first
        else { return nil }
        let name = "\(taint.key):\(taint.effect)"
        let tainted = Cause(
            node,
            "Tainted",
            message: "it has the taint \(name); give the pod a toleration, or remove the taint",
            fix: ["taint", node.shortTitle, name + "-"]
        )
        // The taints of Kubernetes itself follow the node's state.
        let cause = taint.key.hasPrefix("node.kubernetes.io/") ? Self.node(node) : tainted
        return cause.map { Cause(pod, "Unschedulable", message: "no node takes it", details: [verdict], causes: [$0]) }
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
                "CannotStart",
                message: "container \(name) cannot be created",
                details: [waiting],
                fix: await self.change(["edit"], of: pod)
            )
        // Such a container waits for its pod's volumes, however it ended before.
        case "ContainerCreating", "PodInitializing": return nil
        default: break
        }
        if status.state.running != nil {
            let probe = status.started == true ? "Readiness" : "Startup"
            if let cause = await self.probe(probe, of: name, in: pod) { return cause }
        }
        guard let end = status.state.terminated ?? status.lastState.terminated else { return nil }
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
        let policy = spec.restartPolicy ?? pod.spec.restartPolicy
        guard code != 0 || policy == .always else { return nil }
        // The exit code of such a container is the kubelet's invention.
        if end.reason == "RestartingAllContainers" {
            return Cause(pod, "RestartRule", message: "an exit has matched a rule that restarts all of its containers")
        }
        let limit = spec.resources.limits["memory"]?.amount
        if end.reason == "OOMKilled", limit == nil, let limit = pod.spec.resources?.limits["memory"] {
            let message = "container \(name) ran out of memory at its pod's limit of \(limit)"
            return Cause(pod, "OOMKilled", message: message, fix: await self.change(["edit"], of: pod))
        }
        if end.reason == "OOMKilled" {
            let more = limit.map { Quantity(min($0.value, .max / 2) * 2, format: .binarySI).description } ?? "AMOUNT"
            let message = "container \(name) ran out of memory" + (limit.map { " at its limit of \($0)" } ?? "")
            return Cause(
                pod,
                "OOMKilled",
                message: message,
                fix: await self.change(["set", "resources"], of: pod, "-c", name, "--limits=memory=\(more)")
            )
        }
        if ["StartError", "ContainerCannotRun"].contains(end.reason) {
            return Cause(
                pod,
                "CannotStart",
                message: "the command of container \(name) cannot be started",
                details: [end.message],
                fix: await self.change(["edit"], of: pod)
            )
        }
        for probe in ["Liveness", "Startup"]
        where await self.evidence.event(
            "Killing",
            about: pod,
            container: name,
            containing: "failed \(probe.lowercased()) probe"
        ) != nil {
            if let cause = await self.probe(probe, of: name, in: pod) { return cause }
        }
        let message =
            code == 0
            ? "container \(name) finishes, and is restarted; run it as a Job, or keep it in the foreground"
            : "container \(name) last exited with code \(code)"
        return Cause(
            pod,
            code == 0 ? "Finishes" : "Crashes",
            message: message,
            details: await self.evidence.lastLines(of: name, in: pod, isPrevious: isPrevious)
        )
    }

    private func probe(_ kind: String, of container: String, in pod: CoreV1.Pod) async -> Cause? {
        guard
            let failure = await self.evidence.event(
                "Unhealthy",
                about: pod,
                container: container,
                containing: "\(kind) probe"
            )
        else { return nil }
        return Cause(
            pod,
            "\(kind)ProbeFails",
            message: "container \(container) fails its \(kind.lowercased()) probe",
            details: [failure],
            fix: await self.change(["edit"], of: pod)
        )
    }

    /// Returns the cause if the image that a container waits for is that of a volume.
    private func volumeImage(beside spec: CoreV1.Container, in pod: CoreV1.Pod, failure: String) async -> Cause? {
        let own = spec.image
        let images = [own] + pod.spec.volumes.compactMap { $0.volumeSource.image?.reference.nonEmpty }
        // One name may be part of another, so the longest counts.
        guard let image = images.filter({ failure.contains($0) }).max(by: { $0.utf8.count < $1.utf8.count }),
            image != own
        else { return nil }
        return Cause(
            pod,
            "VolumeImageNotPulled",
            message: "the image \(image) of a volume cannot be pulled",
            details: [failure],
            fix: await self.change(["edit"], of: pod)
        )
    }

    /// Returns the cause if the pod's node has the image, as after an import, and only the pull policy is in the way.
    private func needlessPull(of spec: CoreV1.Container, in pod: CoreV1.Pod, failure: String) async -> Cause? {
        guard spec.imagePullPolicy == .always,
            let node = await self.evidence.object(CoreV1.Node.self, pod.spec.nodeName)
        else { return nil }
        let image = spec.image
        let tagged = image.parts("/").last?.contains(":") == true ? image : image + ":latest"
        // Nodes list an image with its registry, which a pod may leave out.
        let names = node.status.images.flatMap(\.names)
        guard names.contains(where: { $0 == tagged || [tagged, "library/" + tagged].contains($0.cut(at: "/").tail) })
        else { return nil }
        var patch = JSONValue.object(JSONObject())
        let field = pod.spec.containers.contains(spec) ? "containers" : "initContainers"
        let template = await self.evidence.workload(of: pod).resource.kind == "CronJob" ? "spec.jobTemplate." : ""
        patch[at: "\(template)spec.template.spec.\(field)"] = [
            ["name": .string(spec.name), "imagePullPolicy": "IfNotPresent"]
        ]
        let origin = tagged.hasSuffix(":latest") ? ", the default for the tag latest," : ""
        return Cause(
            pod,
            "PullPolicyAlways",
            message: "its node has the image \(image), but imagePullPolicy: Always\(origin) needs the registry",
            details: [failure],
            fix: await self.change(["patch"], of: pod, "-p", patch.text)
        )
    }

    private func image(_ image: String, of container: String, in pod: CoreV1.Pod, failure: String) async -> Cause {
        for name in pod.spec.imagePullSecrets.map(\.name)
        where await self.evidence.lacks("secrets", name, in: pod.namespace) {
            let fix = [
                "create", "secret", "docker-registry", "--docker-server=REGISTRY", "--docker-username=USER",
                "--docker-password=PASSWORD", "--", name,
            ]
            return Cause(
                pod,
                "SecretMissing",
                message: "the image \(image) cannot be pulled, and there is no pull Secret \(name)",
                details: [failure],
                fix: fix
            )
        }
        // Trusting the worker is not suggested, since the holder of a join token may have made it.
        if failure.contains(" is not trusted: import it") {
            let message = "the image \(image) is only on untrusted workers; import it on a control plane"
            return Cause(pod, "ImageNotTrusted", message: message, details: [failure])
        }
        // Only the namespace's own images are suggested, since others can put any image on a node.
        let running = await self.evidence.list(CoreV1.Pod.self, in: pod.namespace)?.filter(\.isReady) ?? []
        let similar = Spelling.similar(to: image, among: running.flatMap(\.spec.containers).map(\.image)).first
        let fix = await self.change(["set", "image"], of: pod, "\(container)=IMAGE")
        return Cause(
            pod,
            "ImageNotPulled",
            message: "the image \(image) cannot be pulled" + Self.guess(similar),
            details: [failure],
            fix: fix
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
                    kind + "Missing",
                    message: "there is no \(kind) \(name)\(guess)",
                    fix: ["create"] + generator + ["--from-literal=KEY=VALUE", "--", name]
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
                    "KeyMissing",
                    message: "the \(kind) \(name) has no key \(key)\(guess)",
                    fix: ["patch", "\(type)/\(name)", "-p", patch.text]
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

    /// The scheduler's reasons against the nodes, without its account of how it tried to make room.
    var schedulerVerdict: String {
        [" preemption:", " no new claims to deallocate", " still not schedulable"]
            .reduce(self.condition(.podScheduled).message) { $0.cut(at: $1).head }
    }

    /// The names of the pod's PVCs.
    var claimNames: [String] { self.spec.volumes.compactMap(self.claimName) }

    /// The ports that the pod's containers declare.
    var containerPorts: [CoreV1.ContainerPort] { (self.spec.containers + self.spec.initContainers).flatMap(\.ports) }

    /// Returns the condition of a type; an empty one if there is none.
    func condition(_ type: CoreV1.PodConditionType) -> CoreV1.PodCondition {
        self.status.conditions.first { $0.type == type } ?? CoreV1.PodCondition()
    }

    /// Returns the number of a port that is given by its number or name; nil for an unknown name.
    func portNumber(_ port: IntStr.IntOrString) -> Int64? {
        guard port.isString else { return Int64(port.intVal) }
        return self.containerPorts.first { $0.name == port.strVal }.map { Int64($0.containerPort) }
    }
}

extension MetaV1.ObjectMeta {
    func hasLabels(_ wanted: [String: String]) -> Bool {
        let labels = self.labels
        return wanted.allSatisfy { labels[$0.key] == $0.value }
    }
}
