internal import Core
internal import Linux
internal import Synchronization

/// The current servers of a resolv.conf(5). The file is reread, because a machine that changes networks gets others.
///
/// State: `Mutex`.
final class ResolverFile: Sendable {
    /// Cache TTL of the file's contents.
    private static let age = Duration.seconds(5)

    private struct State {
        var servers: [UpstreamServer] = []
        var readAt: Instant?
    }

    private let path: String
    private let state = Mutex(State())

    init(path: String) {
        self.path = path
    }

    /// The servers to ask, in order. While the file cannot be read they are those that it named before.
    func servers(now: Instant) -> [UpstreamServer] {
        self.state.withLock { state in
            if let readAt = state.readAt, now - readAt < Self.age { return state.servers }
            state.readAt = now
            guard let bytes = try? Files.read(self.path) else { return state.servers }
            state.servers = UpstreamServer.all(inResolvConf: String(decoding: bytes, as: UTF8.self))
            return state.servers
        }
    }
}
