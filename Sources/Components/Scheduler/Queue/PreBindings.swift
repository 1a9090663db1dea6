internal import Core
internal import HeapModule
internal import KubernetesClient

/// The assumed pods that wait for their volumes or their devices, and that are bound to their nodes after that.
struct PreBindings {
    struct Entry {
        let pod: ScheduledPod
        let node: String
        var plans: [ClaimPlan] = []
        /// True if the pod has further PVCs, for which it is scheduled again after these.
        var isPartial = false
        /// The ResourceClaims with binding conditions; empty while the pod waits for its volumes.
        var resourceClaims: [ObjectKey] = []
        let deadline: Instant

        /// The claims of either kind. If two of different kinds share a name, that only costs a needless check.
        var claims: [ObjectKey] { self.plans.map(\.key) + self.resourceClaims }
    }

    private struct Deadline: Comparable {
        var time: Instant
        var pod: ObjectKey

        static func < (left: Deadline, right: Deadline) -> Bool { (left.time, left.pod) < (right.time, right.pod) }
    }

    private var entries: [ObjectKey: Entry] = [:]
    private var podsOfClaims: [ObjectKey: Set<ObjectKey>] = [:]
    private var deadlines = Heap<Deadline>()

    mutating func add(_ entry: Entry) {
        self.entries[entry.pod.key] = entry
        for claim in entry.claims { self.podsOfClaims[claim, default: []].insert(entry.pod.key) }
        self.deadlines.insert(Deadline(time: entry.deadline, pod: entry.pod.key))
    }

    @discardableResult
    mutating func remove(_ pod: ObjectKey) -> Entry? {
        guard !self.entries.isEmpty, let entry = self.entries.removeValue(forKey: pod) else { return nil }
        for claim in entry.claims {
            self.podsOfClaims[claim]?.remove(pod)
            if self.podsOfClaims[claim]?.isEmpty == true { self.podsOfClaims[claim] = nil }
        }
        while let first = self.deadlines.min, self.entries[first.pod]?.deadline != first.time {
            self.deadlines.removeMin()
        }
        return entry
    }

    subscript(pod: ObjectKey) -> Entry? { self.entries[pod] }

    /// The entry with the earliest deadline.
    var first: Entry? { self.deadlines.min.flatMap { self.entries[$0.pod] } }

    func waiting(for claims: Set<ObjectKey>) -> [Entry] {
        Set(claims.flatMap { self.podsOfClaims[$0] ?? [] }).sorted().compactMap { self.entries[$0] }
    }

    func waiting(on node: String) -> [Entry] {
        self.entries.values.filter { $0.node == node }.sorted { $0.pod.key < $1.pod.key }
    }
}
