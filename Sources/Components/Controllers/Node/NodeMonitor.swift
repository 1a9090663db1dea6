internal import ControllerRuntime
internal import Core
internal import KubernetesAPI
internal import Synchronization

/// Node heartbeats as observed by this process. Other machines' clocks are not compared: a heartbeat or a taint counts
/// from the moment it was first seen here.
///
/// After a gap in which this process observed nothing, all times count from the end of the gap. A node controller that
/// was suspended must not blame the nodes.
///
/// State: `Mutex`.
package final class NodeMonitor: Sendable {
    /// A node's heartbeat timestamps, from its Lease and its status.
    private struct Sign: Hashable {
        var renewal: MetaV1.MicroTime?
        var heartbeat: MetaV1.Time?
    }

    private struct State {
        var vigil: Vigil
        var signs: [String: (sign: Sign, seenAt: Instant)] = [:]
        /// The time at which each `NoExecute` taint was first seen, by node and `name(of:)`.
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
        // Nodes are checked once per period.
        let vigil = Vigil(gapMax: options.monitorPeriod * 2, now: Instant(nanosecondsSinceEpoch: 0))
        self.state = Mutex(State(vigil: vigil))
    }

    /// Serializes the reconciles that report here: an older snapshot would bring back a taint or a node that is gone.
    func withTurn(_ decide: () -> Reconciliation) -> Reconciliation { self.turn.withLock { _ in decide() } }

    /// Returns the time since which this process has been observing without a gap.
    func watchingSince(now: Instant) -> Instant { self.look(now: now) { $0.vigil.start } }

    /// Returns the time since which no new heartbeat of a node has been seen.
    func silentSince(_ node: CoreV1.Node, _ lease: CoordinationV1.Lease?, now: Instant) -> Instant {
        let ready = node.status.conditions.first { $0.type == .ready }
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

    /// Forgets a node that was deleted.
    func forget(_ node: String) {
        self.state.withLock { state in
            state.signs[node] = nil
            state.taints[node] = nil
        }
    }

    /// Returns the time since which a node has had a taint. A change from not-ready to unreachable does not restart it.
    func taintedSince(_ taint: CoreV1.Taint, of node: CoreV1.Node, now: Instant) -> Instant {
        self.look(now: now) { state in
            Self.readTaints(of: node, &state, now: now)
            return state.taints[node.metadata.name]?[Self.name(of: taint)] ?? now
        }
    }

    private static func readTaints(of node: CoreV1.Node, _ state: inout State, now: Instant) {
        let known = state.taints[node.metadata.name] ?? [:]
        let names = node.spec.taints.filter { $0.effect == .noExecute }.map(Self.name)
        let current = Dictionary(names.map { ($0, known[$0] ?? now) }) { first, _ in first }
        state.taints[node.metadata.name] = current.isEmpty ? nil : current
    }

    private static func name(of taint: CoreV1.Taint) -> String {
        NodeHealth.evicting.contains(taint.key) ? "" : taint.key
    }

    /// Records whether all nodes are not ready. Once one is ready again, the others get a grace period to follow.
    func note(isClusterDisrupted: Bool, now: Instant) {
        self.look(now: now) { state in
            if state.isClusterDisrupted, !isClusterDisrupted { state.vigil.restart(now: now) }
            state.isClusterDisrupted = isClusterDisrupted
        }
    }

    /// True if the pods of a NotReady node in this zone may be evicted now.
    /// - Parameter isUnderWay: true if eviction has already begun. A new eviction counts against the zone's rate.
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

    /// Runs `body` on the state, and records that this process is active. After a gap, earlier observations are void.
    private func look<R: Sendable>(now: Instant, _ body: (inout State) -> R) -> R {
        self.state.withLock { state in
            if state.vigil.look(now: now) { state = State(vigil: state.vigil) }
            return body(&state)
        }
    }
}
