internal import KubernetesAPI

/// `kubectl describe pod`.
struct PodDescription {
    var pod: CoreV1.Pod

    func text(_ events: [[String]]?) -> String {
        var out = Description()
        self.head(&out)
        if let resources = self.pod.spec.resources {
            out.line(0, "Resources:")
            out.resources(resources, level: 1)
        }
        if !self.pod.spec.initContainers.isEmpty {
            out.line(0, "Init Containers:")
            self.containers(self.pod.spec.initContainers, statuses: self.pod.status.initContainerStatuses, into: &out)
        }
        out.line(0, "Containers:")
        self.containers(self.pod.spec.containers, statuses: self.pod.status.containerStatuses, into: &out)
        if !self.pod.spec.ephemeralContainers.isEmpty {
            out.line(0, "Ephemeral Containers:")
            let containers = self.pod.spec.ephemeralContainers.map(\.container)
            self.containers(containers, statuses: self.pod.status.ephemeralContainerStatuses, into: &out)
        }
        self.conditions(&out)
        VolumeDescription.write(self.pod.spec.volumes, &out)
        out.line(0, "QoS Class:", self.pod.status.qosClass.rawValue)
        out.pairs("Node-Selectors:", self.pod.spec.nodeSelector)
        out.values("Tolerations:", self.pod.spec.tolerations.map(Describing.toleration).sorted())
        out.spreading(self.pod.spec.topologySpreadConstraints)
        out.events(events)
        return out.formatted
    }

    private func head(_ out: inout Description) {
        let metadata = self.pod.metadata
        out.line(0, "Name:", metadata.name)
        out.line(0, "Namespace:", metadata.namespace)
        if let priority = self.pod.spec.priority { out.line(0, "Priority:", String(priority)) }
        if !self.pod.spec.priorityClassName.isEmpty {
            out.line(0, "Priority Class Name:", self.pod.spec.priorityClassName)
        }
        if let name = self.pod.spec.runtimeClassName, !name.isEmpty { out.line(0, "Runtime Class Name:", name) }
        if !self.pod.spec.serviceAccountName.isEmpty {
            out.line(0, "Service Account:", self.pod.spec.serviceAccountName)
        }
        let node = self.pod.spec.nodeName
        out.line(0, "Node:", node.isEmpty ? "<none>" : "\(node)/\(self.pod.status.hostIP)")
        if let start = self.pod.status.startTime { out.line(0, "Start Time:", Describing.date(start)) }
        out.pairs("Labels:", metadata.labels)
        out.annotations(metadata.annotations)
        if metadata.deletionTimestamp != nil {
            out.line(0, "Status:", "Terminating (lasts <invalid>)")
            if let grace = metadata.deletionGracePeriodSeconds {
                out.line(0, "Termination Grace Period:", "\(grace)s")
            }
        } else {
            out.line(0, "Status:", self.pod.status.phase.rawValue)
        }
        if !self.pod.status.reason.isEmpty { out.line(0, "Reason:", self.pod.status.reason) }
        if !self.pod.status.message.isEmpty { out.line(0, "Message:", self.pod.status.message) }
        if let profile = self.pod.spec.securityContext?.seccompProfile {
            out.line(0, "SeccompProfile:", profile.type.rawValue)
            if let path = profile.localhostProfile { out.line(0, "LocalhostProfile:", path) }
        }
        out.line(0, "IP:", self.pod.status.podIP)
        if self.pod.status.podIPs.isEmpty { out.line(0, "IPs:", "<none>") } else { out.line(0, "IPs:") }
        for address in self.pod.status.podIPs { out.line(1, "IP:", address.ip) }
        if let owner = Describing.owner(metadata) { out.line(0, "Controlled By:", owner) }
        let nominated = self.pod.status.nominatedNodeName
        if !nominated.isEmpty { out.line(0, "NominatedNodeName:", nominated) }
    }

    private func containers(
        _ containers: [CoreV1.Container],
        statuses: [CoreV1.ContainerStatus],
        into out: inout Description
    ) {
        for container in containers {
            let status = statuses.first { $0.name == container.name }
            ContainerDescription(container: container, status: status, metadata: self.pod.metadata).write(&out)
        }
    }

    private func conditions(_ out: inout Description) {
        let gates = self.pod.spec.readinessGates.map(\.conditionType).map { type in
            ["\(type) ", "\(self.pod.status.condition(type)?.status.rawValue ?? "<none>") "]
        }
        if !gates.isEmpty { out.table("Readiness Gates:", header: ["Type", "Status"], rows: gates, underlined: false) }
        guard !self.pod.status.conditions.isEmpty else { return }
        let rows = self.pod.status.conditions.map { ["\($0.type) ", "\($0.status) "] }
        out.table("Conditions:", header: ["Type", "Status"], rows: rows, underlined: false)
    }
}
