internal import Logging
internal import NIOCore
internal import Synchronization

/// The open connections of a server and their unsent bytes. State: `Mutex`.
final class ConnectionRegistry: Sendable {
    private struct State {
        var channels: [ObjectIdentifier: any Channel] = [:]
        var emptyWaiters: [CheckedContinuation<Void, Never>] = []
        var isDraining = false
        var unsent: UnsentBytesTracker
        /// True if the tracker's next tick is scheduled.
        var isTicking = false
    }

    private let tick: TimeAmount
    private let logger: Logger
    private let state: Mutex<State>

    init(_ limits: HTTPLimits, logger: Logger) {
        self.tick = StallTimeout.tick(for: limits.unsentTimeout)
        self.logger = logger
        let unsent = UnsentBytesTracker.Limits(
            connectionBytesMax: limits.connectionUnsentBytesMax,
            bytesMax: limits.unsentBytesMax
        )
        self.state = Mutex(State(unsent: UnsentBytesTracker(limits: unsent)))
    }

    /// Adds a connection until it closes. Returns false if the server is shutting down.
    func add(_ channel: any Channel) -> Bool {
        let id = ObjectIdentifier(channel)
        let isAdded = self.state.withLock {
            guard !$0.isDraining else { return false }
            $0.channels[id] = channel
            return true
        }
        if isAdded {
            channel.closeFuture.whenComplete { _ in self.remove(id) }
        }
        return isAdded
    }

    /// Takes no more connections and returns those there are.
    func drain() -> [any Channel] {
        self.state.withLock {
            $0.isDraining = true
            return Array($0.channels.values)
        }
    }

    /// Suspends until the last connection has closed.
    func waitUntilEmpty() async {
        await withCheckedContinuation { waiter in
            let isEmpty = self.state.withLock { state in
                if !state.channels.isEmpty { state.emptyWaiters.append(waiter) }
                return state.channels.isEmpty
            }
            if isEmpty { waiter.resume() }
        }
    }

    private func remove(_ id: ObjectIdentifier) {
        let waiters = self.state.withLock { state -> [CheckedContinuation<Void, Never>] in
            state.channels[id] = nil
            state.unsent.update(id, bytes: 0, hasSent: false)
            guard state.channels.isEmpty else { return [] }
            defer { state.emptyWaiters = [] }
            return state.emptyWaiters
        }
        for waiter in waiters { waiter.resume() }
    }

    // MARK: Peers that do not read

    /// Records a connection's unsent bytes, and whether it sent any since the last update. Any thread may call it.
    func update(unsentBytes bytes: Int, on id: ObjectIdentifier, hasSent: Bool) {
        let mustTick = self.state.withLock { state in
            // A connection's last update may arrive after it has closed.
            guard state.channels[id] != nil else { return false }
            let isTooMuch = state.unsent.update(id, bytes: bytes, hasSent: hasSent)
            guard isTooMuch, !state.isTicking else { return false }
            state.isTicking = true
            return true
        }
        if mustTick { self.scheduleTick() }
    }

    private func scheduleTick() {
        TransportLoops.shared.next().scheduleTask(in: self.tick) {
            let (channels, goesOn) = self.state.withLock { state -> ([any Channel], Bool) in
                let (dropped, isTooMuch) = state.unsent.tick()
                state.isTicking = isTooMuch
                return (dropped.compactMap { state.channels[$0] }, isTooMuch)
            }
            for channel in channels {
                self.logger.warning("connection dropped: slow reader, write buffer limit exceeded")
                channel.eventLoop.execute { channel.abort() }
            }
            if goesOn { self.scheduleTick() }
        }
    }
}
