internal import Synchronization

/// A limit on work in progress, of which one client gets no more than a quarter, so that its flood stops nobody else.
///
/// State: `Mutex`.
final class ClientQuota: Sendable {
    private let countMax: Int
    private let state = Mutex((total: 0, byClient: [UInt128: Int]()))

    init(countMax: Int) {
        self.countMax = countMax
    }

    /// Takes a slot, which must be released later; returns false if there is none for this client.
    func admit(_ client: UInt128) -> Bool {
        self.state.withLock { state in
            let own = state.byClient[client] ?? 0
            guard state.total < self.countMax, own < self.countMax / 4 else { return false }
            state.total += 1
            state.byClient[client] = own + 1
            return true
        }
    }

    func release(_ client: UInt128) {
        self.state.withLock { state in
            let rest = (state.byClient[client] ?? 0) - 1
            state.total -= 1
            state.byClient[client] = rest > 0 ? rest : nil
        }
    }
}
