internal import KubernetesAPI
internal import Wire

/// `kubectl describe ingressclass`, `priorityclass`, `storageclass`, `volumeattributesclass` and `csinode`.
extension Description {
    mutating func write(_ ingress: NetworkingV1.IngressClass) {
        self.head(ingress.metadata)
        self.line(0, "Controller:", ingress.spec.controller)
        guard let parameters = ingress.spec.parameters else { return }
        self.line(0, "Parameters:")
        if let group = parameters.apiGroup { self.line(1, "APIGroup:", group) }
        self.line(1, "Kind:", parameters.kind)
        self.line(1, "Name:", parameters.name)
    }

    mutating func write(_ priority: SchedulingV1.PriorityClass) {
        self.line(0, "Name:", priority.metadata.name)
        self.line(0, "Value:", "\(priority.value)")
        self.line(0, "GlobalDefault:", "\(priority.globalDefault)")
        self.line(0, "PreemptionPolicy:", priority.preemptionPolicy?.rawValue ?? "")
        self.line(0, "Description:", priority.description)
        self.line(0, "Annotations:", Describing.inOneLine(priority.metadata.annotations))
    }

    mutating func write(_ storage: StorageV1.StorageClass) {
        self.line(0, "Name:", storage.metadata.name)
        self.line(0, "IsDefaultClass:", storage.isDefault ? "Yes" : "No")
        self.line(0, "Annotations:", Describing.inOneLine(storage.metadata.annotations))
        self.line(0, "Provisioner:", storage.provisioner)
        self.line(0, "Parameters:", Describing.inOneLine(storage.parameters))
        self.line(0, "AllowVolumeExpansion:", storage.allowVolumeExpansion.map { $0 ? "True" : "False" } ?? "<unset>")
        if storage.mountOptions.isEmpty {
            self.line(0, "MountOptions:", "<none>")
        } else {
            self.line(0, "MountOptions:")
        }
        for option in storage.mountOptions { self.line(1, option) }
        if let policy = storage.reclaimPolicy { self.line(0, "ReclaimPolicy:", policy.rawValue) }
        if let mode = storage.volumeBindingMode { self.line(0, "VolumeBindingMode:", mode.rawValue) }
        if !storage.allowedTopologies.isEmpty { self.line(0, "AllowedTopologies:", "") }
        for (index, term) in storage.allowedTopologies.enumerated() {
            let expressions = term.matchLabelExpressions.map { "\($0.key) in [\($0.values.joined(separator: ", "))]" }
            self.values("Term \(index):", expressions, level: 1)
        }
    }

    mutating func write(_ attributes: StorageV1.VolumeAttributesClass) {
        self.line(0, "Name:", attributes.metadata.name)
        self.line(0, "Annotations:", Describing.inOneLine(attributes.metadata.annotations))
        self.line(0, "DriverName:", attributes.driverName)
        self.line(0, "Parameters:", Describing.inOneLine(attributes.parameters))
    }

    mutating func write(_ node: StorageV1.CSINode) {
        self.head(node.metadata)
        self.line(0, "CreationTimestamp:", Describing.date(node.metadata.creationTimestamp))
        self.line(0, "Spec:")
        if !node.spec.drivers.isEmpty { self.line(1, "Drivers:") }
        for driver in node.spec.drivers {
            self.line(2, "\(driver.name):")
            self.line(3, "Node ID:", driver.nodeID)
            if let count = driver.allocatable?.count {
                self.line(3, "Allocatables:")
                self.line(4, "Count:", "\(count)")
            }
            let keys = driver.topologyKeys.joined(separator: " ")
            if !keys.isEmpty { self.line(3, "Topology Keys:", "[\(keys)]") }
        }
    }

}
