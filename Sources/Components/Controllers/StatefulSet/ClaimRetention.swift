internal import ControllerRuntime
internal import KubernetesAPI
internal import KubernetesClient

/// Applies a StatefulSet's PVC retention policy by setting owners, with which the garbage collector deletes the PVCs.
struct ClaimRetention {
    private let set: AppsV1.StatefulSet
    private let goWithSet: Bool
    private let goWithPod: Bool

    init(_ set: AppsV1.StatefulSet) {
        self.set = set
        let policy = set.spec.persistentVolumeClaimRetentionPolicy
        self.goWithSet = policy?.whenDeleted == .delete
        self.goWithPod = policy?.whenScaled == .delete
    }

    /// Returns the write that gives a PVC the owner that the policy calls for; nil if it has it or others manage it.
    /// - Parameter isWanted: false for a surplus pod whose turn to go has come.
    func update(_ claim: CoreV1.PersistentVolumeClaim, of pod: CoreV1.Pod, isWanted: Bool) -> Write? {
        let references = claim.metadata.ownerReferences
        let own = references.filter { self.isSet($0) || Self.isPod($0, pod.metadata.name) }
        // A PVC that an earlier set or pod of the same name owns is deleted with that owner.
        guard own.allSatisfy({ $0.uid == self.set.metadata.uid || $0.uid == pod.metadata.uid }) else { return nil }
        let others = references.filter { !own.contains($0) }
        let isForeign = others.contains { $0.controller ?? false }
        var wanted: [MetaV1.OwnerReference] = []
        if self.goWithPod, !isWanted {
            wanted = [MetaV1.OwnerReference(controller: pod)]
        } else if self.goWithSet {
            wanted = [MetaV1.OwnerReference(controller: self.set)]
        }
        if isForeign { wanted = [] }
        let isRight = own.map(\.uid) == wanted.map(\.uid) && own.allSatisfy { $0.controller ?? false }
        guard !isRight else { return nil }
        var updated = claim
        updated.metadata.ownerReferences = others + wanted
        return .update(updated).tolerating(.notFound)
    }

    /// True if the PVC is being deleted, or will be with an earlier pod of this name. The next pod waits until it is
    /// gone.
    static func isLeaving(_ claim: CoreV1.PersistentVolumeClaim, podName: String) -> Bool {
        claim.metadata.isDeleting || claim.metadata.ownerReferences.contains { self.isPod($0, podName) }
    }

    private func isSet(_ reference: MetaV1.OwnerReference) -> Bool {
        reference.isOwner(ofKind: AppsV1.StatefulSet.self) && reference.name == self.set.metadata.name
    }

    private static func isPod(_ reference: MetaV1.OwnerReference, _ name: String) -> Bool {
        reference.isOwner(ofKind: CoreV1.Pod.self) && reference.name == name
    }
}
