internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// The status manager of one pod: compares the kubelet's status with the API server's and says what to write. Pure.
///
/// The API server's status counts as it was last seen, not as it was last written. So whatever others make of it, and
/// whichever write is lost, the kubelet's word comes back.
struct StatusManager: Sendable {
    /// The next action to take.
    enum Step: Hashable, Sendable {
        /// Nothing before one of the two statuses changes.
        case wait
        /// Write this object's status; answered by `stored`, `overtaken`, `refused` or `vanished`.
        case write(CoreV1.Pod)
        /// The pod has ended and its last status is written: delete its object.
        case delete
    }

    /// The kubelet's word; nil before it has one.
    private var status: CoreV1.PodStatus?
    /// The pod's object as last seen: of a static pod, its mirror; nil where there is none.
    private var object: CoreV1.Pod?
    /// The status that was written last, and the one that the server has since: it may drop what it does not know.
    private var answered: (written: CoreV1.PodStatus, stored: CoreV1.PodStatus)?
    private var isDeletionDue = false

    /// The kubelet says this of the pod from now on.
    mutating func report(_ status: CoreV1.PodStatus) { self.status = status }

    /// The pod is to be deleted once its status is written.
    mutating func requestDeletion() { self.isDeletionDue = true }

    /// The API server has the pod's object so. Views of the past, which the watch shows after a write, are passed over.
    mutating func observe(_ object: CoreV1.Pod) {
        if let known = self.object, known.metadata.uid == object.metadata.uid,
            let version = ResourceVersion(object.metadata.resourceVersion),
            let last = ResourceVersion(known.metadata.resourceVersion), version <= last
        {
            return
        }
        self.object = object
    }

    /// The status of `written` was taken; the server has the object as `stored`.
    mutating func stored(_ stored: CoreV1.Pod, for written: CoreV1.Pod) {
        self.answered = (written.status, stored.status)
        self.observe(stored)
    }

    /// Nothing was written, since somebody else had changed the object, which is so now. This holds whatever was seen
    /// before: a server that was restored from a snapshot counts its versions from there.
    mutating func overtaken(by object: CoreV1.Pod) { self.object = object }

    /// The server calls the status of `written` invalid: it would do so again.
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
        let others = current.conditions.filter { !PodConditions.isOwn($0.type) }
        // Whoever disrupts a pod says so, the kubelet as well as others; the first word stands.
        let disruption = status.conditions.filter { condition in
            condition.type == PodConditions.disruption && !others.contains { $0.type == condition.type }
        }
        merged.conditions = status.conditions.filter { PodConditions.isOwn($0.type) } + disruption + others
        return merged
    }

    /// The order of conditions says nothing, and others' patches change it.
    private static func isSame(_ left: CoreV1.PodStatus, _ right: CoreV1.PodStatus) -> Bool {
        func sorted(_ status: CoreV1.PodStatus) -> CoreV1.PodStatus {
            var status = status
            status.conditions.sort { $0.type < $1.type }
            return status
        }
        return left == right || sorted(left) == sorted(right)
    }
}
