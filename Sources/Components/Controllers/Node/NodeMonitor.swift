internal import ControllerRuntime
internal import Core
internal import KubernetesAPI
internal import Synchronization
internal import Wire

/// Node heartbeats as observed by this process. Other machines' clocks are not compared: a heartbeat or a taint counts
/// from the moment it was first seen here.
///
/// After a break in which this process saw nothing it knows nothing: all counts from its return. A node controller that
/// was suspended must not blame the nodes.
///
/// State: `Mutex`.
package final class NodeMonitor: Sendable {
    /// A node's own words that change while it lives.
    private struct Sign: Hashable {
        var renewal: MetaV1.MicroTime?
        var heartbeat: MetaV1.Time?
    }

    private struct State {
        var vigil: Vigil
        var signs: [String: (sign: Sign, seenAt: Instant)] = [:]
        /// Since when nodes have had their taints of effect `NoExecute`, by node and `name(of:)`.
        var taints: [String: [String: Instant]] = [:]
        var isClusterDisrupted = false
        /// The earliest time, per zone, at which the next node's pods may be evicted.
        var nextEvictions: [String: Instant] = [:]
    }

    let options: NodeLifecycleOptions
    private let state: Mutex<State>
    private let turn = Mutex(())

    /// A monitor that has seen nothing.
    package init(_ options: NodeLifecycleOptions = NodeLifecycleOptions()) {
        self.options = options
        // Nodes are looked at once in a period.
        let vigil = Vigil(gapMax: options.monitorPeriod * 2, now: Instant(nanosecondsSinceEpoch: 0))
        self.state = Mutex(State(vigil: vigil))
    }

    /// Serializes the reconciles that report here: an older snapshot would bring back a taint or a node that is gone.
    func withTurn(_ decide: () -> Reconciliation) -> Reconciliation { self.turn.withLock { _ in decide() } }

    /// Since when this process has watched without a break.
    func watchingSince(now: Instant) -> Instant { self.look(now: now) { $0.vigil.start } }

    /// Since when nothing new was heard of a node.
    func silentSince(_ node: CoreV1.Node, _ lease: CoordinationV1.Lease?, now: Instant) -> Instant {
        let ready = node.status.conditions.first { $0.type == "Ready" }
        let sign = Sign(renewal: lease?.spec.renewTime, heartbeat: ready?.lastHeartbeatTime)
        return self.look(now: now) { state in
            Self.readTaints(of: node, &state, now: now)
            if let known = state.signs[node.metadata.name], known.sign == sign {
                return max(known.seenAt, state.vigil.start)
            }
            state.signs[node.metadata.name] = (sign, now)
            return now
        }
    }

    /// A node's object is gone.
    func forget(_ node: String) {
        self.state.withLock { state in
            state.signs[node] = nil
            state.taints[node] = nil
        }
    }

    /// Since when a node has a taint. One that is not ready and then falls silent is given no more time for that.
    func taintedSince(_ taint: CoreV1.Taint, of node: CoreV1.Node, now: Instant) -> Instant {
        self.look(now: now) { state in
            Self.readTaints(of: node, &state, now: now)
            return state.taints[node.metadata.name]?[Self.name(of: taint)] ?? now
        }
    }

    private static func readTaints(of node: CoreV1.Node, _ state: inout State, now: Instant) {
        let known = state.taints[node.metadata.name] ?? [:]
        let names = node.spec.taints.filter { $0.effect == "NoExecute" }.map(Self.name)
        let current = Dictionary(names.map { ($0, known[$0] ?? now) }) { first, _ in first }
        state.taints[node.metadata.name] = current.isEmpty ? nil : current
    }

    private static func name(of taint: CoreV1.Taint) -> String {
        NodeHealth.evicting.contains(taint.key) ? "" : taint.key
    }

    /// Notes whether no node of the cluster is ready. Once the first is again, the others have a while to follow.
    func note(isClusterDisrupted: Bool, now: Instant) {
        self.look(now: now) { state in
            if state.isClusterDisrupted, !isClusterDisrupted { state.vigil.restart(now: now) }
            state.isClusterDisrupted = isClusterDisrupted
        }
    }

    /// True if the pods of a NotReady node in this zone may be evicted now.
    /// - Parameter isUnderWay: it is losing them already. If not, and it may, that counts against the zone's rate.
    func admitEviction(in zone: NodeZone, isUnderWay: Bool, now: Instant) -> Bool {
        self.look(now: now) { state in
            if isUnderWay { return !zone.isClusterDisrupted }
            let rate = zone.evictionRate(self.options)
            guard rate > 0, now >= state.vigil.start + self.options.monitorGracePeriod else { return false }
            state.nextEvictions = state.nextEvictions.filter { $0.value > now }
            guard state.nextEvictions[zone.name] == nil else { return false }
            state.nextEvictions[zone.name] = now + .seconds(min(1 / rate, 1e6))
            return true
        }
    }

    /// Every use is a sign that this process is at work. After a break nothing that it knew counts.
    private func look<R: Sendable>(now: Instant, _ body: (inout State) -> R) -> R {
        self.state.withLock { state in
            if state.vigil.look(now: now) { state = State(vigil: state.vigil) }
            return body(&state)
        }
    }
}
