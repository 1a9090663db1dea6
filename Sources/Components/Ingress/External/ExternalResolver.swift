internal import Core
internal import Synchronization
internal import Transport

/// Runs the lookups of `ExternalNames`. HAProxy's own resolver is not used, because it cannot refuse addresses.
final class ExternalResolver: Sendable {
    private let state = Mutex(ExternalNames())
    private let clock: any WallClock
    private let onChange: @Sendable () -> Void

    init(clock: any WallClock, onChange: @escaping @Sendable () -> Void) {
        self.clock = clock
        self.onChange = onChange
    }

    var names: ExternalNames { self.state.withLock { $0 } }

    /// Begins the lookups that are due for these hosts, and forgets all other hosts.
    func refresh(_ keys: Set<ExternalNames.Key>) {
        self.state.withLock { $0.keep(keys) }
        self.beginLookups()
    }

    private func beginLookups() {
        while let key = self.state.withLock({ $0.begin(now: self.clock.steady()) }) {
            // A lookup cannot be cancelled, so a child task would hold up the node's shutdown.
            Task { [weak self] in
                let addresses = try? await NameLookups.shared.addresses(of: key.host)
                guard let self else { return }
                let now = self.clock.steady()
                if self.state.withLock({ $0.finish(key, addresses: addresses ?? [], now: now) }) { self.onChange() }
                self.beginLookups()
            }
        }
    }
}
