internal import Synchronization
package import Transport

/// A handler's context for a call: metadata, peer and timeout.
package final class RPCContext: Sendable {
    /// The full method, `/package.Service/Method`.
    package let method: String
    /// The client's request metadata.
    package let metadata: RPCMetadata
    /// The client's identity.
    package let peer: PeerIdentity
    /// The client's timeout, from the start of the call; the handler's task is cancelled when it expires.
    package let timeout: Duration?
    private let answer = Mutex(RPCMetadata())

    /// A context; tests make their own.
    package init(
        method: String,
        metadata: RPCMetadata = [:],
        peer: PeerIdentity = PeerIdentity(),
        timeout: Duration? = nil
    ) {
        self.method = method
        self.metadata = metadata
        self.peer = peer
        self.timeout = timeout
    }

    /// Adds initial metadata. It has no effect once the first message was sent.
    package func appendInitial(_ key: String, _ value: String) {
        self.answer.withLock { $0.append(key, value) }
    }

    var initialMetadata: RPCMetadata { self.answer.withLock { $0 } }
}
