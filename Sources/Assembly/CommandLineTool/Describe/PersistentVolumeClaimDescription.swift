internal import APIRules
internal import Core
internal import KubernetesAPI

/// `kubectl describe persistentvolumeclaim`.
struct PersistentVolumeClaimDescription {
    var claim: CoreV1.PersistentVolumeClaim
    /// The pods of the PVC's namespace.
    var pods: [CoreV1.Pod]
    var now: Instant

    func text(_ events: [[String]]?) -> String {
        var out = Description()
        let metadata = self.claim.metadata
        let spec = self.claim.spec
        let status = self.claim.status
        let isBound = !spec.volumeName.isEmpty
        out.line(0, "Name:", metadata.name)
        out.line(0, "Namespace:", metadata.namespace)
        out.line(0, "StorageClass:", self.claim.className)
        out.line(0, "Status:", Describing.phase(status.phase.rawValue, metadata: metadata, now: self.now))
        out.line(0, "Volume:", spec.volumeName)
        out.pairs("Labels:", metadata.labels)
        out.annotations(metadata.annotations)
        out.line(0, "Finalizers:", "[\(metadata.finalizers.joined(separator: " "))]")
        out.line(0, "Capacity:", isBound ? status.capacity["storage"]?.string ?? "0" : "")
        out.line(0, "Access Modes:", isBound ? Describing.accessModes(status.accessModes) : "")
        if let mode = spec.volumeMode { out.line(0, "VolumeMode:", mode.rawValue) }
        if let source = spec.dataSource {
            out.line(0, "DataSource:")
            if let group = source.apiGroup { out.line(1, "APIGroup:", group) }
            out.line(1, "Kind:", source.kind)
            out.line(1, "Name:", source.name)
        }
        out.values("Used By:", self.users.map(\.metadata.name).sorted())
        if !status.conditions.isEmpty {
            let rows = status.conditions.map { condition in
                let times = [condition.lastProbeTime, condition.lastTransitionTime].map(Describing.date)
                let texts = [condition.type, condition.status] + times + [condition.reason]
                return texts.map { "\($0) " } + [condition.message]
            }
            let rules = ["----", "------", "-----------------", "------------------", "------", "-------"]
            let header = ["Type", "Status", "LastProbeTime", "LastTransitionTime", "Reason", "Message"]
            out.line(0, "Conditions:")
            out.rows(header, [rules] + rows, underlined: false)
        }
        out.events(events)
        return out.formatted
    }

    /// The pods that mount the PVC or own it.
    private var users: [CoreV1.Pod] {
        let owners = self.claim.metadata.ownerReferences.filter { $0.kind == "Pod" }.map(\.uid)
        return self.pods.filter { pod in
            owners.contains(pod.metadata.uid)
                || pod.spec.volumes.contains {
                    $0.volumeSource.persistentVolumeClaim?.claimName == self.claim.metadata.name
                }
        }
    }
}

extension Describing {
    /// Returns the phase or, for an object that is being deleted, how long it has been terminating.
    static func phase(_ phase: String, metadata: MetaV1.ObjectMeta, now: Instant) -> String {
        guard let deleted = metadata.deletionTimestamp else { return phase }
        return "Terminating (lasts \(HumanDuration.age(of: deleted, at: now)))"
    }
}
