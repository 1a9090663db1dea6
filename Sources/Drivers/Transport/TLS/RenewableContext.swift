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

    /// - Parameter certificate: nil if the certificate is never renewed.
    init(_ certificate: RenewableCertificate?, make: @escaping @Sendable () throws -> NIOSSLContext) throws {
        self.certificate = certificate
        self.make = make
        self.state = Mutex(State(context: try make(), version: certificate?.version ?? 0))
    }

    /// The version of the certificate that new connections present.
    var version: Int { self.certificate?.version ?? 0 }

    /// Makes the context anew, which then has other keys for its session tickets.
    func replace() {
        guard let context = try? self.make() else { return }
        self.state.withLock { $0.context = context }
    }

    var current: NIOSSLContext {
        let version = self.version
        return self.state.withLock { state in
            // A renewed certificate was already validated. If the new context still fails, keep the old one.
            if state.version != version, let context = try? self.make() {
                state = State(context: context, version: version)
            }
            return state.context
        }
    }
}
