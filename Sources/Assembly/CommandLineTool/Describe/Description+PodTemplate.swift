internal import KubernetesAPI

extension Description {
    /// The pod template of a workload's description.
    mutating func template(_ template: CoreV1.PodTemplateSpec) {
        let metadata = template.metadata
        let spec = template.spec
        self.line(0, "Pod Template:")
        self.pairs("Labels:", metadata.labels, level: 1)
        if !metadata.annotations.isEmpty { self.annotations(metadata.annotations, level: 1) }
        if !spec.serviceAccountName.isEmpty { self.line(1, "Service Account:", spec.serviceAccountName) }
        if !spec.initContainers.isEmpty {
            self.line(1, "Init Containers:")
            for container in spec.initContainers {
                ContainerDescription(container: container, status: nil).write(&self, isInTemplate: true)
            }
        }
        self.line(1, "Containers:")
        for container in spec.containers {
            ContainerDescription(container: container, status: nil).write(&self, isInTemplate: true)
        }
        VolumeDescription.write(spec.volumes, &self, isInTemplate: true)
        self.spreading(spec.topologySpreadConstraints, level: 1)
        if !spec.priorityClassName.isEmpty { self.line(1, "Priority Class Name:", spec.priorityClassName) }
        self.pairs("Node-Selectors:", spec.nodeSelector, level: 1)
        self.values("Tolerations:", spec.tolerations.map(Describing.toleration).sorted(), level: 1)
    }

    /// "zone:DoNotSchedule when max skew 1 is exceeded for selector app=web"; nothing where there are none.
    mutating func spreading(_ constraints: [CoreV1.TopologySpreadConstraint], level: Int = 0) {
        guard !constraints.isEmpty else { return }
        let lines = constraints.sorted { $0.topologyKey < $1.topologyKey }.map { constraint in
            let selector = constraint.labelSelector.map { " for selector \(Describing.selector($0))" } ?? ""
            let rule = "\(constraint.topologyKey):\(constraint.whenUnsatisfiable)"
            return "\(rule) when max skew \(constraint.maxSkew) is exceeded\(selector)"
        }
        self.values("Topology Spread Constraints:", lines, level: level)
    }
}
