internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
internal import Synchronization

/// The `static` CPU manager policy: gives containers exclusive CPUs. All other containers share the rest.
///
/// Assignments are checkpointed to a file, as in Kubernetes, so that they survive restarts of the kubelet. State:
/// `Mutex`.
final class CPUManager: Sendable {
    private struct State {
        /// The shared pool for containers without exclusive CPUs; it includes the reserved CPUs.
        var shared: CPUSet
        /// The exclusive CPUs, by pod UID and container name.
        var exclusive: [String: [String: CPUSet]] = [:]
    }

    static let policyName = "static"

    let topology: CPUTopology
    /// The CPUs reserved for the system and the kubelet, which are never assigned exclusively.
    let reserved: CPUSet
    private let path: String
    private let state: Mutex<State>
    /// Signalled when the CPUs of some containers have changed.
    let changed = WakeupSignal()

    /// Restores the assignments of an earlier kubelet.
    /// - Parameter path: the path of `cpu_manager_state`.
    /// - Throws: if the file does not match this machine or this policy.
    init(topology: CPUTopology, reserved: CPUSet, path: String) throws(OperationError) {
        guard !reserved.isEmpty, reserved.isSubset(of: topology.cpus) else {
            throw OperationError(
                "the static policy requires reserved CPUs among \(topology.cpus), not \"\(reserved)\":"
                    + " see --reserved-cpus"
            )
        }
        self.topology = topology
        self.reserved = reserved
        self.path = path
        self.state = Mutex(try Self.read(path, topology.cpus) ?? State(shared: topology.cpus))
    }

    // MARK: Giving out

    /// The number of exclusive CPUs for a container: in a Guaranteed pod its CPU request, if that is an integer.
    /// Pods with pod-level resources get none.
    static func request(of container: CoreV1.Container, in pod: CoreV1.Pod) -> Int {
        guard CoreV1.PodQOSClass.of(pod) == .guaranteed, !pod.spec.hasPodLevelResources else { return 0 }
        let resources = container.resources
        let milli = (resources.requests["cpu"] ?? resources.limits["cpu"])?.amount.milliValue ?? 0
        return milli % 1000 == 0 ? Int(milli / 1000) : 0
    }

    /// The topology hints for `count` CPUs; nil if none are requested.
    func hints(for count: Int, pod: CoreV1.Pod, container: String?) -> [TopologyHint]? {
        guard count > 0 else { return nil }
        let (free, own) = self.state.withLock { state in
            let mine = state.exclusive[pod.metadata.uid] ?? [:]
            let own = container.flatMap { mine[$0] }
            return (Self.free(state, pod: pod, reserved: self.reserved), own)
        }
        return TopologyHint.all(of: self.topology.nodes) {
            self.topology.cpus(in: $0).count >= count
        } isPossible: { nodes in
            let there = self.topology.cpus(in: nodes)
            // A container keeps the CPUs that it already has.
            return own.map { $0.isSubset(of: there) } ?? (free.intersection(there).count >= count)
        }
    }

    /// Assigns exclusive CPUs to a container, from `nodes` as far as possible. An existing assignment is kept.
    func allocate(_ count: Int, to container: String, of pod: CoreV1.Pod, from nodes: NUMAMask?) throws {
        guard count > 0 else { return }
        let uid = pod.metadata.uid
        try self.state.withLock { state in
            if let own = state.exclusive[uid]?[container], own.count == count { return }
            let free = Self.free(state, pod: pod, reserved: self.reserved)
            let near = nodes.map { free.intersection(self.topology.cpus(in: $0)) } ?? CPUSet()
            guard let first = CPUChoice.take(min(count, near.count), from: near, in: self.topology),
                let rest = CPUChoice.take(count - first.count, from: free.subtracting(first), in: self.topology)
            else {
                throw OperationError(
                    "not enough cpus available to satisfy request: requested=\(count), available=\(free.count)"
                )
            }
            let chosen = first.union(rest)
            state.exclusive[uid, default: [:]][container] = chosen
            state.shared = state.shared.subtracting(chosen)
            try self.write(state)
        }
        self.changed.signal()
    }

    /// The CPUs available to a container of the pod: unassigned ones, and those of the pod's init containers, which
    /// exit before the others start.
    private static func free(_ state: State, pod: CoreV1.Pod, reserved: CPUSet) -> CPUSet {
        let own = state.exclusive[pod.metadata.uid] ?? [:]
        let passing = Set(PodLifecycle.passing(pod.spec).map(\.name))
        var reusable = CPUSet()
        for (name, cpus) in own where passing.contains(name) { reusable = reusable.union(cpus) }
        for (name, cpus) in own where !passing.contains(name) { reusable = reusable.subtracting(cpus) }
        return state.shared.subtracting(reserved).union(reusable)
    }

    /// The CPUs that a container runs on: its own, or those that are shared.
    func cpus(for container: String, of uid: String) -> CPUSet {
        self.state.withLock { $0.exclusive[uid]?[container] ?? $0.shared }
    }

    /// The CPUs that a container has for itself; nil if it shares.
    func exclusiveCPUs(of container: String, in uid: String) -> CPUSet? {
        self.state.withLock { $0.exclusive[uid]?[container] }
    }

    /// Returns a pod's exclusive CPUs to the shared pool. A pod without any is not an error.
    func release(uid: String) {
        let isAny = self.state.withLock { state in
            guard let own = state.exclusive.removeValue(forKey: uid) else { return false }
            for cpus in own.values { state.shared = state.shared.union(cpus) }
            // If this write fails, the next change writes the state. Until then the file still lists the pod.
            try? self.write(state)
            return true
        }
        if isAny { self.changed.signal() }
    }

    /// The pods that have CPUs of their own.
    var holders: Set<String> { self.state.withLock { Set($0.exclusive.keys) } }

    // MARK: The file

    private func write(_ state: State) throws {
        let entries = state.exclusive.sorted { $0.key < $1.key }.map { uid, containers in
            let members = containers.sorted { $0.key < $1.key }.map { ($0.key, JSONValue.string("\($0.value)")) }
            return (uid, JSONValue.object(JSONObject(members)))
        }
        let json: JSONValue = [
            "policyName": .string(Self.policyName), "defaultCpuSet": .string("\(state.shared)"),
            "entries": .object(JSONObject(entries)),
        ]
        try Files.replace(self.path, with: json.encoded, durable: false)
    }

    /// Reads the checkpoint; returns nil if there is no file.
    private static func read(_ path: String, _ all: CPUSet) throws(OperationError) -> State? {
        guard Files.exists(path) else { return nil }
        let advice = "please drain this node and delete the CPU manager checkpoint file \"\(path)\""
        guard let bytes = try? Files.read(path), let json = try? JSONParser.parse(bytes),
            let shared = json["defaultCpuSet"]?.string.flatMap({ CPUSet($0) })
        else { throw OperationError("could not restore state from checkpoint: it cannot be read, \(advice)") }
        let policy = json["policyName"]?.string ?? ""
        guard policy == Self.policyName else {
            throw OperationError(
                "could not restore state from checkpoint: configured policy \"\(Self.policyName)\" differs from state"
                    + " checkpoint policy \"\(policy)\", \(advice)"
            )
        }
        var state = State(shared: shared)
        var total = shared
        for pod in json["entries"]?.object.map(Array.init) ?? [] {
            for container in pod.value.object.map(Array.init) ?? [] {
                guard let cpus = container.value.string.flatMap({ CPUSet($0) }) else {
                    throw OperationError(
                        "could not restore state from checkpoint: invalid cpuset for \(pod.key), \(advice)"
                    )
                }
                state.exclusive[pod.key, default: [:]][container.key] = cpus
                total = total.union(cpus)
            }
        }
        guard total == all else {
            throw OperationError(
                "current set of available CPUs \"\(all)\" doesn't match with CPUs in state \"\(total)\", \(advice)"
            )
        }
        return state
    }
}

extension Kubelet.Configuration {
    /// True if the cgroup of these containers gets a CFS quota. Exclusive CPUs are limit enough, and a quota would only
    /// throttle them.
    func enforcesCPULimit(of containers: [CoreV1.Container], in pod: CoreV1.Pod) -> Bool {
        let hasExclusiveCPUs = self.givesOutCPUs && containers.contains { CPUManager.request(of: $0, in: pod) > 0 }
        return self.enforcesCPULimits && !hasExclusiveCPUs
    }
}
