internal import ClientSession
internal import KubernetesAPI
internal import KubernetesClient

/// The replicas that an undo adds to a StatefulSet. It would make empty PVCs for them in place of deleted ones.
struct AddedReplicas {
    private let set: Manifest
    /// The names of its PVCs, without the ordinal.
    private let prefixes: [String]
    private let wanted: Range<Int64>
    /// The ordinals that the StatefulSet has now; nil if it is gone.
    private let present: Range<Int64>?

    /// Nil for another kind, and if no replica with a PVC is added.
    /// - Parameter live: the version that the object replaces; nil if there is none.
    init?(_ object: Manifest, replacing live: Manifest?) {
        func ordinals(of object: Manifest) -> Range<Int64> {
            let spec = AppsV1.StatefulSet(viewing: object.json).spec
            let start = Int64(spec.ordinals?.start ?? 0)
            return start..<start + max(0, Int64(spec.replicas ?? 1))
        }
        guard object.resource.isStatefulSet else { return nil }
        let templates = AppsV1.StatefulSet(viewing: object.json).spec.volumeClaimTemplates
        self.set = object
        self.prefixes = templates.map { "\($0.metadata.name)-\(object.name)-" }
        self.wanted = ordinals(of: object)
        self.present = live.map(ordinals)
        guard !templates.isEmpty else { return nil }
        if let present, self.wanted.isEmpty || self.wanted.clamped(to: present) == self.wanted { return nil }
    }

    /// True for one of their PVCs, and for any that the deletion of the StatefulSet has taken along.
    func includes(_ claim: some NamedObject) -> Bool {
        let ordinals = self.prefixes.filter(claim.name.hasPrefix).compactMap { Int64(claim.name.dropFirst($0.count)) }
        let isAdded = ordinals.contains { self.wanted.contains($0) && self.present?.contains($0) != true }
        return isAdded || self.isOwnedByDeletedSet(claim)
    }

    /// Throws if one of their PVCs is still there, but will be deleted once its pod has ended.
    func checkNoClaimIsAboutToGo(_ session: Session) async throws {
        let claims = try await session.client.list(CoreV1.PersistentVolumeClaim.self, namespace: self.set.namespace)
        for claim in claims.items where self.includes(claim) {
            guard claim.isBeingDeleted || claim.isOwnedByPod || self.isOwnedByDeletedSet(claim) else { continue }
            throw CommandError(undoing: self.set, beforeDeletionOf: claim)
        }
    }

    private func isOwnedByDeletedSet(_ claim: some NamedObject) -> Bool {
        self.present == nil && claim.ownerUIDs.contains(self.set.uid)
    }
}

extension CoreV1.PersistentVolumeClaim {
    /// True for the PVC of a replica that is being scaled away, which goes with its pod.
    var isOwnedByPod: Bool { self.metadata.ownerReferences.contains { $0.kind == "Pod" } }
}

extension CommandError {
    /// Makes the error for an undo that has to wait until a PVC is gone.
    init(undoing object: Manifest, beforeDeletionOf claim: CoreV1.PersistentVolumeClaim) {
        self.init(
            "\(object.title) was not undone, since \(claim.title) is about to be deleted. "
                + "Repeat the command once that is gone, to get its data back"
        )
    }
}

extension ServedResource {
    var isStatefulSet: Bool { self.objectPrefix == "statefulset.apps" }
}
