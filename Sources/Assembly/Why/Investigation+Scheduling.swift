internal import ClientSession
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

extension Investigation {
    func scheduling(of pod: CoreV1.Pod) async -> Cause {
        if let gate = pod.spec.schedulingGates.first {
            return Cause(pod, .schedulingGated, message: "it waits for the scheduling gate \(gate.name)")
        }
        for name in pod.claimNames {
            if await self.evidence.lacks("persistentvolumeclaims", name, in: pod.namespace) {
                let similar = await self.evidence.similar("persistentvolumeclaims", to: name, in: pod.namespace)
                return Cause(
                    pod,
                    .claimMissing,
                    message: "there is no PVC named \(name)" + Self.guess(similar),
                    culprit: .init(type: "persistentvolumeclaims", name: name, namespace: pod.namespace)
                )
            }
            if let claim = await self.evidence.object("persistentvolumeclaims", name, in: pod.namespace),
                let cause = await self.cause(of: claim)
            {
                return Cause(pod, .unschedulable, message: "it waits for a volume", causes: [cause])
            }
        }
        if let cause = await self.devices(of: pod) { return cause }
        guard let verdict = pod.schedulerVerdict.nonEmpty else {
            return Cause(
                pod,
                .notScheduled,
                message: "the scheduler \(pod.spec.schedulerName) has not looked at it; check that it runs"
            )
        }
        // The scheduler gives a reason for every node. That of the nodes which came furthest is the one to fix.
        // A comma or a full stop follows the resource's name.
        if let name = verdict.between("Insufficient ", " ").map({ String($0.dropLast()) }) {
            let amount = PodResources.requests(of: pod.spec)[name]
            if await self.evidence.list(CoreV1.Node.self)?.allSatisfy({ $0.status.allocatable[name] == nil }) == true {
                let message = "no node offers the resource \(name); check its device plugin, and its spelling"
                return Cause(pod, .resourceMissing, message: message, details: [verdict])
            }
            let message =
                "no node has room for its request of \(amount?.description ?? "some") \(name); "
                + "ask for less, or add a node"
            var cause = Cause(
                pod,
                .noRoom,
                message: message,
                details: [verdict],
                fix: pod.spec.resources?.requests[name] == nil
                    ? await self.change(["set", "resources"], of: pod, "--requests=\(name)=AMOUNT")
                    : await self.change(["edit"], of: pod)
            )
            if pod.metadata.annotations["kubernetes.io/limit-ranger"]?.contains(name) == true {
                cause.clues = ["a LimitRange of its namespace has set defaults for \(name)"]
            }
            return cause
        }
        return await self.placement(of: pod.spec, for: pod, verdict: verdict)
            ?? Cause(pod, .unschedulable, message: "no node suits it", details: [verdict])
    }

    /// Returns the cause if labels or taints keep a pod off all nodes.
    func placement(of spec: CoreV1.PodSpec, for object: some NamedObject, verdict: String) async -> Cause? {
        guard let all = await self.evidence.list(CoreV1.Node.self), !all.isEmpty else { return nil }
        let terms = spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms
        let labelled = all.filter { $0.metadata.hasLabels(spec.nodeSelector) }
        let nodes = labelled.filter { terms.map($0.meets) ?? true }
        guard !labelled.isEmpty else { return await self.mismatch(of: spec.nodeSelector, for: object, nodes: all) }
        guard !nodes.isEmpty else {
            return Cause(
                object,
                .noMatchingNode,
                message: "no node meets its required node affinity, \(terms?.text ?? "")"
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
            .tainted,
            message: "it has the taint \(name); give the pod a toleration, or remove the taint",
            fix: ["taint", node.shortTitle, name + "-"]
        )
        // The taints of Kubernetes itself follow the node's state.
        let cause = taint.key.hasPrefix("node.kubernetes.io/") ? Self.node(node) : tainted
        return cause.map {
            Cause(object, .unschedulable, message: "no node takes it", details: [verdict], causes: [$0])
        }
    }

    private func mismatch(of selector: [String: String], for object: some NamedObject, nodes: [CoreV1.Node]) async
        -> Cause
    {
        let wanted = selector.labelTexts
        let similar = nodes.lazy.compactMap { selector.corrected(after: $0.metadata.labels) }.first
        let message =
            "no node has the labels of its nodeSelector, \(wanted.joined(separator: ","))" + Self.guess(similar)
        let workload = await self.evidence.workload(of: object)
        var cause = Cause(object, .noMatchingNode, message: message, fix: ["edit", workload.shortTitle])
        // A node's own labels, such as its operating system, are not to be changed to suit a typing error.
        // Nor are they for a DaemonSet, which may be meant for hardware that no node has.
        if similar == nil, object.resource.kind != "DaemonSet" {
            cause.fix = ["label", "node/\(nodes.count == 1 ? nodes[0].name : "NODE")"] + wanted
        }
        return cause
    }
}

extension [String: String] {
    /// Labels as `KEY=VALUE`, in order.
    var labelTexts: [String] { self.map { "\($0.key)=\($0.value)" }.sorted() }

    /// Returns the selector that this one was probably meant to be, given an object's labels; nil if there is none.
    func corrected(after labels: [String: String]) -> String? {
        let texts = labels.labelTexts
        let found = self.labelTexts.compactMap {
            texts.contains($0) ? $0 : Spelling.similar(to: $0, among: texts).first
        }
        return found.count == self.count && found != self.labelTexts ? found.joined(separator: ",") : nil
    }
}
