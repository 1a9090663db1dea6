internal import Documents
internal import KubernetesAPI
internal import Wire

extension TableRows {
    static func addPods(_ rows: inout Registration) {
        rows.addRow(
            CoreV1.Pod.self,
            columns: [
                .objectName(), "Ready", "Status", "Restarts", "Age", .wide("IP"), .wide("Node"),
                .wide("Nominated Node"), .wide("Readiness Gates"),
            ]
        ) { pod in
            let summary = PodSummary(pod)
            let gates = pod.spec.readinessGates.map(\.conditionType)
            let met = Set(pod.status.conditions.filter { $0.status == .true }.map(\.type))
            let passed = gates.filter(met.contains)
            let cells: [JSONValue] = [
                .string(pod.metadata.name),
                .string("\(summary.readyContainers)/\(summary.totalContainers)"),
                .string(summary.reason),
                summary.restartCell,
                .age(of: pod.metadata.creationTimestamp),
                .string(CellText.orNone(pod.status.podIPs.first?.ip ?? pod.status.podIP)),
                .string(CellText.orNone(pod.spec.nodeName)),
                .string(CellText.orNone(pod.status.nominatedNodeName)),
                .string(gates.isEmpty ? CellText.none : "\(passed.count)/\(gates.count)"),
            ]
            return TableRow(cells: cells, conditions: Self.ended(pod.status.phase))
        }
        rows.add(
            CoreV1.PodTemplate.self,
            columns: [.objectName(), "Containers", "Images", "Pod Labels"]
        ) { template, name, _ in
            let containers = template.template.spec.containers
            let labels = CellText.labels(template.template.metadata.labels)
            return [name, CellText.names(containers), CellText.images(containers), .string(labels)]
        }
    }

    private static func ended(_ phase: CoreV1.PodPhase) -> [JSONValue] {
        let messages: [CoreV1.PodPhase: String] = [
            .succeeded: "The pod has completed successfully.", .failed: "The pod failed.",
        ]
        guard let message = messages[phase] else { return [] }
        return [
            ["type": "Completed", "status": "True", "reason": .string(phase.rawValue), "message": .string(message)]
        ]
    }
}
