internal import Synchronization

/// A certificate with its key that is renewed while servers and clients use it: new connections show the newest, open
/// ones go on to their end. State: `Mutex`.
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

    /// The certificate chain that is shown now, and its key; PEM.
    package var current: (chainPEM: String, privateKeyPEM: String) {
        self.state.withLock { ($0.chainPEM, $0.privateKeyPEM) }
    }

    /// Tells one certificate from the next.
    var version: Int { self.renewals.load(ordering: .acquiring) }

    /// Shows another certificate from now on; the same again changes nothing.
    /// - Throws: `TransportError.badCredentials` when it cannot be read or the key is not its own; the old one stays.
    package func renew(chainPEM: String, privateKeyPEM: String) throws {
        guard self.current != (chainPEM, privateKeyPEM) else { return }
        _ = try TLSServerConfiguration(certificateChainPEM: chainPEM, privateKeyPEM: privateKeyPEM).makeContext()
        self.state.withLock { $0 = State(chainPEM: chainPEM, privateKeyPEM: privateKeyPEM) }
        self.renewals.add(1, ordering: .releasing)
    }
}

extension RenewableCertificate: Hashable {
    /// Two that show the same are still renewed apart.
    package static func == (left: RenewableCertificate, right: RenewableCertificate) -> Bool { left === right }

    package func hash(into hasher: inout Hasher) { hasher.combine(ObjectIdentifier(self)) }
}
