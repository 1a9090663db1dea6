package import ControllerRuntime
package import Core
internal import KubernetesAPI
package import KubernetesClient

/// Creates the PVCs of generic ephemeral volumes. The pod owns them, so that they are deleted with it.
package struct EphemeralVolumeController: Controller {
    package static let name = "ephemeral_volume"

    /// Makes the controller.
    package init() {}

    package var watches: [Watch<ObjectKey>] {
        [
            Watch(CoreV1.Pod.resource, indexes: [ClaimProtectionController.byClaim]) { change, _ in
                guard change.old == nil, let new = change.new.map(CoreV1.Pod.init) else { return [] }
                return Self.needsClaims(new) ? [ObjectKey(new.metadata)] : []
            },
            // A claim that somebody deletes is made again for as long as its pod is there.
            Watch(CoreV1.PersistentVolumeClaim.resource) { change, world in
                guard change.new == nil else { return [] }
                let claim = "\(change.metadata.namespace)/\(change.metadata.name)"
                let pods = world.list(CoreV1.Pod.self, by: ClaimProtectionController.byClaim, claim)
                return pods.filter(Self.needsClaims).map { ObjectKey($0.metadata) }
            },
        ]
    }

    private static func needsClaims(_ pod: CoreV1.Pod) -> Bool {
        !pod.metadata.isDeleting && pod.spec.volumes.contains { $0.volumeSource.ephemeral != nil }
    }

    package func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        guard let pod = world.get(CoreV1.Pod.self, key), !pod.metadata.isDeleting else { return Reconciliation() }
        var result = Reconciliation()
        for volume in pod.spec.volumes {
            guard let template = volume.volumeSource.ephemeral?.volumeClaimTemplate else { continue }
            let name = "\(key.name)-\(volume.name)"
            let claimKey = ObjectKey(namespace: key.namespace, name: name)
            func note(_ text: String, suffix: EventNote.Suffix = .nothing) -> EventNote {
                let message = "ephemeral volume \(volume.name): \(text)"
                return EventNote(object: pod, type: .warning, reason: "FailedBinding", message: message, suffix: suffix)
            }
            guard let claim = world.get(CoreV1.PersistentVolumeClaim.self, claimKey) else {
                let claim = Self.claim(named: name, template, of: pod)
                result.writes.append(.create(claim, onFailure: note("create PVC \(name): ", suffix: .error)))
                continue
            }
            guard claim.metadata.controllerReference?.uid != pod.metadata.uid else { continue }
            // Somebody else's data is not touched. When that claim is gone, the pod gets its own.
            let ours = "\(key.namespace)/\(key.name)"
            let theirs = "\(key.namespace)/\(name)"
            result.events.append(note("PVC \(theirs) was not created for pod \(ours) (pod is not owner)"))
            return result
        }
        return result
    }

    private static func claim(
        named name: String,
        _ template: CoreV1.PersistentVolumeClaimTemplate,
        of pod: CoreV1.Pod
    ) -> CoreV1.PersistentVolumeClaim {
        CoreV1.PersistentVolumeClaim {
            $0.metadata.namespace = pod.metadata.namespace
            $0.metadata.name = name
            $0.metadata.labels = template.metadata.labels
            $0.metadata.annotations = template.metadata.annotations
            $0.metadata.ownerReferences = [MetaV1.OwnerReference(controller: pod)]
            $0.spec = template.spec
        }
    }
}
