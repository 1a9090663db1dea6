internal import ClientSession
internal import KubernetesAPI

/// `kubectl describe statefulset`.
struct StatefulSetDescription {
    var set: AppsV1.StatefulSet
    var pods: PodCounts

    func text(_ events: [[String]]?) -> String {
        var out = Description()
        let metadata = self.set.metadata
        let spec = self.set.spec
        out.line(0, "Name:", metadata.name)
        out.line(0, "Namespace:", metadata.namespace)
        out.line(0, "CreationTimestamp:", Describing.date(metadata.creationTimestamp))
        out.line(0, "Selector:", spec.selector?.selectorText ?? "")
        out.pairs("Labels:", metadata.labels)
        out.annotations(metadata.annotations)
        if !spec.serviceName.isEmpty { out.line(0, "Service Name:", spec.serviceName) }
        if let policy = spec.podManagementPolicy.rawValue.nonEmpty { out.line(0, "Pod Management Policy:", policy) }
        out.line(0, "Replicas:", "\(spec.replicas ?? 1) desired | \(self.set.status.replicas) total")
        out.line(0, "Update Strategy:", spec.updateStrategy.type.rawValue)
        if let rolling = spec.updateStrategy.rollingUpdate, let partition = rolling.partition {
            out.line(1, "Partition:", String(partition))
            if let most = rolling.maxUnavailable { out.line(1, "MaxUnavailable:", Describing.text(most)) }
        }
        if let retention = spec.persistentVolumeClaimRetentionPolicy {
            out.line(0, "Persistent Volume Claim Retention Policy:")
            out.line(1, "WhenDeleted:", retention.whenDeleted.rawValue)
            out.line(1, "WhenScaled:", retention.whenScaled.rawValue)
        }
        out.line(0, "Pods Status:", "\(self.pods)")
        out.template(spec.template)
        self.claims(&out)
        out.events(events)
        return out.formatted
    }

    private func claims(_ out: inout Description) {
        let claims = self.set.spec.volumeClaimTemplates
        guard !claims.isEmpty else { return out.line(0, "Volume Claims:", "<none>") }
        out.line(0, "Volume Claims:")
        for claim in claims {
            out.line(1, "Name:", claim.metadata.name)
            out.line(1, "StorageClass:", claim.className)
            out.pairs("Labels:", claim.metadata.labels, level: 1)
            out.pairs("Annotations:", claim.metadata.annotations, level: 1)
            out.line(1, "Capacity:", claim.spec.resources.requests["storage"]?.string ?? "<default>")
            out.line(1, "Access Modes:", "[\(claim.spec.accessModes.map(\.rawValue).joined(separator: " "))]")
        }
    }
}
