internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// The part of a pod that other pods' affinities and spread constraints look at. Replicas share the same traits.
struct PodTraits: Hashable, Sendable {
    let namespace: String
    let labels: [String: String]
    let isTerminating: Bool
    let terms: [AffinityTerm]
}

/// A pod with what scheduling looks at computed once.
final class ScheduledPod: Sendable {
    /// A PersistentVolumeClaim that the pod mounts.
    struct Claim: Sendable {
        var key: ObjectKey
        /// True for a generic ephemeral volume, whose claim must be the pod's own.
        var isEphemeral: Bool
    }

    let pod: CoreV1.Pod
    let key: ObjectKey
    let uid: String
    let priority: Int32
    /// The pod's start time; for a pod that has not started, a time later than all others.
    let startTime: Instant
    let traits: PodTraits
    let demand: PodDemand
    let claims: [Claim]
    let hasResourceClaims: Bool

    /// The name of the profile that schedules it, and under which its events are reported.
    var profileName: String { self.pod.spec.schedulerName.nonEmpty ?? SchedulingProfile.defaultName }

    init(_ pod: CoreV1.Pod) {
        let metadata = pod.metadata
        let spec = pod.spec
        let key = ObjectKey(metadata)
        self.pod = pod
        self.key = key
        self.uid = metadata.uid
        self.priority = spec.priority ?? 0
        self.startTime = pod.status.startTime?.instant ?? Instant(nanosecondsSinceEpoch: .max)
        self.traits = PodTraits(
            namespace: key.namespace,
            labels: metadata.labels,
            isTerminating: metadata.deletionTimestamp != nil,
            terms: AffinityTerm.all(of: spec.affinity, namespace: key.namespace)
        )
        self.demand = PodDemand(pod)
        self.hasResourceClaims = !spec.resourceClaims.isEmpty
        self.claims = spec.volumes.compactMap { volume in
            let source = volume.volumeSource
            let name = source.ephemeral.map { _ in "\(key.name)-\(volume.name)" }
            return (name ?? source.persistentVolumeClaim?.claimName).map {
                Claim(key: ObjectKey(namespace: key.namespace, name: $0), isEphemeral: name != nil)
            }
        }
    }
}
