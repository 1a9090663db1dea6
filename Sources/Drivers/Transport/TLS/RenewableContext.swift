internal import NIOSSL
internal import Synchronization

/// The TLS context of new connections, made anew once its certificate has been renewed. State: `Mutex`.
final class RenewableContext: Sendable {
    private struct State {
        var context: NIOSSLContext
        var version: Int
    }

    private let certificate: RenewableCertificate?
    private let make: @Sendable () throws -> NIOSSLContext
    private let state: Mutex<State>

    /// - Parameter certificate: nil for one that stays as it is.
    init(_ certificate: RenewableCertificate?, make: @escaping @Sendable () throws -> NIOSSLContext) throws {
        self.certificate = certificate
        self.make = make
        self.state = Mutex(State(context: try make(), version: certificate?.version ?? 0))
    }

    /// Of the certificate that new connections show.
    var version: Int { self.certificate?.version ?? 0 }

    var current: NIOSSLContext {
        let version = self.version
        return self.state.withLock { state in
            // What a renewal brings has been checked by then; without a new context the old one goes on.
            if state.version != version, let context = try? self.make() {
                state = State(context: context, version: version)
            }
            return state.context
        }
    }
}
