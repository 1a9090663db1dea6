internal import Synchronization
package import Transport

/// A handler's context for a call: metadata, peer and timeout.
package final class RPCContext: Sendable {
    private struct Answer {
        var initial: RPCMetadata = [:]
        var trailing: RPCMetadata = [:]
    }

    /// The full method, `/package.Service/Method`.
    package let method: String
    /// The client's request metadata.
    package let metadata: RPCMetadata
    /// The client's identity.
    package let peer: PeerIdentity
    /// The client's timeout, from the start of the call; the handler's task is cancelled when it expires.
    package let timeout: Duration?
    private let answer = Mutex(Answer())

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
        self.answer.withLock { $0.initial.append(key, value) }
    }

    /// Adds trailing metadata, which is sent with the status.
    package func appendTrailing(_ key: String, _ value: String) {
        self.answer.withLock { $0.trailing.append(key, value) }
    }

    var initialMetadata: RPCMetadata { self.answer.withLock { $0.initial } }
    var trailingMetadata: RPCMetadata { self.answer.withLock { $0.trailing } }
}
