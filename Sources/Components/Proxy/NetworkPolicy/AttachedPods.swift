package import Core
package import KubernetesClient
internal import Synchronization

/// A pod's sandbox on the node's network, as the container runtime knows it.
package struct AttachedPod: Hashable, Sendable {
    let pod: ObjectKey
    let uid: String
    let labels: [String: String]
    let addresses: [IPAddress]

    /// - Parameter labels: the pod's labels when the sandbox was made.
    package init(pod: ObjectKey, uid: String, labels: [String: String], addresses: [IPAddress]) {
        self.pod = pod
        self.uid = uid
        self.labels = labels
        self.addresses = addresses
    }
}

/// Connects the container runtime and the `PolicyEnforcer`: the runtime reports its sandboxes, and waits until the
/// enforcer has their rules in the kernel. It outlives restarts of both.
///
/// State: `Mutex`; waiters are signalled after it is released.
package final class AttachedPods: Sendable {
    /// The sandboxes at one moment.
    struct Snapshot {
        let version: Int
        /// The sandboxes, oldest first. If two have the same address, the newer one owns it.
        let all: [AttachedPod]
        /// The addresses of the new sandboxes that are waiting for their rules.
        let waiting: [IPAddress]
    }

    private struct State {
        var version = 0
        var enforcedVersion = 0
        var sandboxes: [String: (version: Int, attachment: AttachedPod)] = [:]
        var waiters: [String: WakeupSignal] = [:]
        var failure: String?
    }

    private static let timeout = Duration.seconds(30)

    /// Signalled for the enforcer at every change.
    let wakeup = WakeupSignal()
    private let clock: any WallClock
    private let state = Mutex(State())

    /// Creates an empty set of sandboxes.
    package init(clock: any WallClock) {
        self.clock = clock
    }

    /// Records a sandbox that is already running, or removes it if `attachment` is nil.
    package func note(_ attachment: AttachedPod?, sandbox id: String) {
        self.state.withLock { state in
            state.version += 1
            state.sandboxes[id] = attachment.map { (state.version, $0) }
        }
        self.wakeup.signal()
    }

    /// Records a new sandbox, and returns once the policies are enforced for it. Throws on timeout.
    package func admit(_ attachment: AttachedPod, sandbox id: String) async throws {
        let waiter = WakeupSignal()
        let deadline = self.clock.steady() + Self.timeout
        let version = self.state.withLock { state in
            state.version += 1
            state.sandboxes[id] = (state.version, attachment)
            state.waiters[id] = waiter
            return state.version
        }
        defer { self.state.withLock { $0.waiters[id] = nil } }
        self.wakeup.signal()
        while self.state.withLock({ $0.enforcedVersion < version }) {
            try Task.checkCancellation()
            guard self.clock.steady() < deadline else {
                let reason = self.state.withLock { $0.failure } ?? "no list of them from the API server"
                throw ProxyError(.notEnforced, "network policies are not in force: \(reason)")
            }
            await waiter.wait(atMost: deadline - self.clock.steady(), on: self.clock)
        }
    }

    var snapshot: Snapshot {
        self.state.withLock { state in
            let entries = state.sandboxes.sorted { $0.value.version < $1.value.version }
            let waiting = entries.filter { state.waiters[$0.key] != nil && $0.value.version > state.enforcedVersion }
            return Snapshot(
                version: state.version,
                all: entries.map(\.value.attachment),
                waiting: waiting.flatMap(\.value.attachment.addresses)
            )
        }
    }

    /// Lets the sandboxes of a snapshot start.
    func didEnforce(_ snapshot: Snapshot) {
        let waiters = self.state.withLock { state in
            state.enforcedVersion = snapshot.version
            state.failure = nil
            return Array(state.waiters.values)
        }
        for waiter in waiters { waiter.signal() }
    }

    /// Records the error to report to sandboxes whose wait times out.
    func didFail(_ error: any Error) {
        self.state.withLock { $0.failure = "\(error)" }
    }
}
