internal import Core
internal import Synchronization

/// The addresses from which the API servers see a worker connect. State: `Mutex`.
final class AddressTranslation: Sendable {
    private let seen = Mutex<[IPAddress: IPAddress?]>([:])

    /// The text for the Node's annotation: empty without NAT, and nil while no server has answered.
    var annotation: String? {
        self.seen.withLock { $0.isEmpty ? nil : $0.values.compactMap { $0?.description }.min() ?? "" }
    }

    /// - Parameter translated: nil if the server sees the worker's own address.
    func note(_ translated: IPAddress?, by server: IPAddress) {
        self.seen.withLock { _ = $0.updateValue(translated, forKey: server) }
    }

    func forget(_ server: IPAddress) { self.seen.withLock { _ = $0.removeValue(forKey: server) } }
}
