internal import KubernetesAPI
internal import KubernetesClient

/// The status manager of one pod: compares the kubelet's status with the API server's and says what to write. Pure.
///
/// The comparison uses the API server's status as it was last seen, not as it was last written. So the kubelet's status
/// is restored even if others change it or a write is lost.
struct StatusManager: Sendable {
    /// The next action to take.
    enum Step: Hashable, Sendable {
        /// There is nothing to do until one of the two statuses changes.
        case wait
        /// Write this object's status; answered by `stored`, `overtaken`, `refused` or `vanished`.
        case write(CoreV1.Pod)
        /// The pod has ended and its last status is written: delete its object.
        case delete
    }

    /// The status that the kubelet reports; nil until it has computed one.
    private(set) var status: CoreV1.PodStatus?
    /// The Pod object as last seen, which for a static pod is its mirror pod; nil if there is none.
    private var object: CoreV1.Pod?
    /// The version of the last object from the informer.
    private var observedVersion: ResourceVersion?
    /// The status last written, and the status that the server stored for it. The server may drop unknown fields.
    private var answered: (written: CoreV1.PodStatus, stored: CoreV1.PodStatus)?
    private var isDeletionDue = false

    /// Sets the status that the kubelet reports for the pod.
    mutating func report(_ status: CoreV1.PodStatus) { self.status = status }

    /// The pod is to be deleted once its status is written.
    mutating func requestDeletion() { self.isDeletionDue = true }

    /// Records the Pod object from the informer. Versions from before a write, which may come after it, are ignored.
    mutating func observe(_ object: CoreV1.Pod) {
        let version = ResourceVersion(object.metadata.resourceVersion)
        // The informer itself goes back only when a backup has been restored.
        if let version, let last = self.observedVersion, version < last { self.object = nil }
        self.observedVersion = version
        self.keepIfNewer(object)
    }

    private mutating func keepIfNewer(_ object: CoreV1.Pod) {
        if let known = self.object, known.metadata.uid == object.metadata.uid,
            let version = ResourceVersion(object.metadata.resourceVersion),
            let last = ResourceVersion(known.metadata.resourceVersion), version <= last
        {
            return
        }
        self.object = object
    }

    /// Records that the server accepted the status of `written` and returned `stored`.
    mutating func stored(_ stored: CoreV1.Pod, for written: CoreV1.Pod) {
        self.answered = (written.status, stored.status)
        self.keepIfNewer(stored)
    }

    /// Records the current object after a write conflict. It replaces the known object whatever its resource version,
    /// because a server that was restored from a snapshot counts its versions from there.
    mutating func overtaken(by object: CoreV1.Pod) { self.object = object }

    /// Records that the server rejected the status of `written` as invalid, so that the write is not repeated.
    mutating func refused(_ written: CoreV1.Pod) {
        guard let object = self.object else { return }
        self.answered = (written.status, object.status)
    }

    /// The API server has no object for the pod.
    mutating func vanished() { self.object = nil }

    var next: Step {
        if let status = self.status, var object = self.object {
            let current = object.status
            object.status = Self.merge(status, over: current)
            let isAnswered = self.answered.map { $0.written == object.status && $0.stored == current } ?? false
            if !isAnswered, !Self.isSame(object.status, current) { return .write(object) }
        }
        return self.isDeletionDue ? .delete : .wait
    }

    /// Merges the status, keeping the fields of other writers: their conditions, claims and `nominatedNodeName`.
    static func merge(_ status: CoreV1.PodStatus, over current: CoreV1.PodStatus) -> CoreV1.PodStatus {
        var merged = status
        merged.nominatedNodeName = current.nominatedNodeName
        merged.resourceClaimStatuses = current.resourceClaimStatuses
        merged.extendedResourceClaimStatus = current.extendedResourceClaimStatus
        let others = current.conditions.filter { !PodConditions.isOwn($0.type) }
        // Both the kubelet and others may set DisruptionTarget. The condition that was set first is kept.
        let disruption = status.conditions.filter { condition in
            condition.type == .disruptionTarget && !others.contains { $0.type == condition.type }
        }
        merged.conditions = status.conditions.filter { PodConditions.isOwn($0.type) } + disruption + others
        return merged
    }

    /// Compares two statuses, ignoring the order of conditions, which others' patches change.
    private static func isSame(_ left: CoreV1.PodStatus, _ right: CoreV1.PodStatus) -> Bool {
        func sorted(_ status: CoreV1.PodStatus) -> CoreV1.PodStatus {
            var status = status
            status.conditions.sort { $0.type.rawValue < $1.type.rawValue }
            return status
        }
        return left == right || sorted(left) == sorted(right)
    }
}
