internal import Synchronization

/// A certificate and key that can be rotated while servers and clients use them. New connections present the newest
/// certificate; open ones are not affected. State: `Mutex`.
package final class RenewableCertificate: Sendable {
    private struct State {
        var chainPEM: String
        var privateKeyPEM: String
    }

    private let state: Mutex<State>
    private let renewals = Atomic<Int>(0)

    /// - Parameters:
    ///   - chainPEM: the certificate, then those of its issuers where there are any; empty while there is none yet.
    ///   - privateKeyPEM: the certificate's key.
    package init(chainPEM: String, privateKeyPEM: String) {
        self.state = Mutex(State(chainPEM: chainPEM, privateKeyPEM: privateKeyPEM))
    }

    /// The current certificate chain and its key, as PEM text.
    package var current: (chainPEM: String, privateKeyPEM: String) {
        self.state.withLock { ($0.chainPEM, $0.privateKeyPEM) }
    }

    /// A counter that increases with each renewal.
    var version: Int { self.renewals.load(ordering: .acquiring) }

    /// Replaces the certificate. Does nothing if it is unchanged.
    /// - Throws: `TransportError.badCredentials` if it cannot be read or the key does not match; the old one stays.
    package func renew(chainPEM: String, privateKeyPEM: String) throws {
        guard self.current != (chainPEM, privateKeyPEM) else { return }
        _ = try TLSServerConfiguration(certificateChainPEM: chainPEM, privateKeyPEM: privateKeyPEM).makeContext()
        self.state.withLock { $0 = State(chainPEM: chainPEM, privateKeyPEM: privateKeyPEM) }
        self.renewals.add(1, ordering: .releasing)
    }
}

extension RenewableCertificate: Hashable {
    /// Compares by identity, because two instances with the same certificate are renewed independently.
    package static func == (left: RenewableCertificate, right: RenewableCertificate) -> Bool { left === right }

    package func hash(into hasher: inout Hasher) { hasher.combine(ObjectIdentifier(self)) }
}
