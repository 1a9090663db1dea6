internal import Core
internal import KubernetesAPI

/// `kubectl describe persistentvolume`.
struct PersistentVolumeDescription {
    var volume: CoreV1.PersistentVolume
    var now: Instant

    func text(_ events: [[String]]?) -> String {
        var out = Description()
        let metadata = self.volume.metadata
        let spec = self.volume.spec
        out.head(metadata)
        out.line(0, "Finalizers:", "[\(metadata.finalizers.joined(separator: " "))]")
        out.line(0, "StorageClass:", self.volume.className)
        out.line(0, "Status:", Describing.phase(self.volume.status.phase.rawValue, metadata: metadata, now: self.now))
        out.line(0, "Claim:", spec.claimRef.map { "\($0.namespace)/\($0.name)" } ?? "")
        out.line(0, "Reclaim Policy:", spec.persistentVolumeReclaimPolicy.rawValue)
        out.line(0, "Access Modes:", Describing.accessModes(spec.accessModes))
        if let mode = spec.volumeMode { out.line(0, "VolumeMode:", mode.rawValue) }
        out.line(0, "Capacity:", spec.capacity["storage"]?.string ?? "0")
        Self.affinity(spec.nodeAffinity, &out)
        out.line(0, "Message:", self.volume.status.message)
        out.line(0, "Source:")
        VolumeDescription.write(spec.persistentVolumeSource, &out)
        out.events(events)
        return out.formatted
    }

    private static func affinity(_ affinity: CoreV1.VolumeNodeAffinity?, _ out: inout Description) {
        guard let required = affinity?.required else { return out.line(0, "Node Affinity:", "<none>") }
        out.line(0, "Node Affinity:", "")
        guard !required.nodeSelectorTerms.isEmpty else { return out.line(1, "Required Terms:", "<none>") }
        out.line(1, "Required Terms:", "")
        for (index, term) in required.nodeSelectorTerms.enumerated() {
            let rules = term.matchExpressions.map { rule in
                let values = rule.values.isEmpty ? "" : " [\(rule.values.joined(separator: ", "))]"
                return "\(rule.key) \(rule.`operator`.rawValue.lowercased())\(values)"
            }
            out.values("Term \(index):", rules, level: 2)
        }
    }
}
