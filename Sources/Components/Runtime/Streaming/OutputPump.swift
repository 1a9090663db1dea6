internal import Core
internal import Linux
internal import NIOCore
internal import Synchronization

/// Carries what comes out of a named pipe to the client. When the client is gone it reads on and drops, so that the
/// writer is not held up. State: `Mutex`.
final class OutputPump: Sendable {
    private struct State {
        var channel: (any Channel)?
        var pieces = 0
        /// True while a send to the client is in progress, which does not count as silence.
        var isSending = false
    }

    private let pipe: Descriptor
    private let sink: RemoteStreams.Sink
    private let idleTimeout: Duration
    private let clock: any WallClock
    private let state = Mutex(State())

    /// Opens the pipe, which must exist; nobody has to write it yet.
    /// - Parameter idleTimeout: how long a descendant may keep the pipe open in silence after the process's end.
    init(
        path: String,
        idleTimeout: Duration = .seconds(2),
        clock: any WallClock,
        sink: @escaping RemoteStreams.Sink
    ) throws {
        self.pipe = try Descriptor(path: path, [.readOnly, .nonblocking])
        self.idleTimeout = idleTimeout
        self.clock = clock
        self.sink = sink
    }

    /// Returns at the end of the pipe. To be called once there is a writer.
    func run() async {
        guard let channel = try? await PipeChannels.reading(self.pipe) else { return }
        self.state.withLock { $0.channel = channel.channel }
        var isWanted = true
        try? await channel.executeThenClose { inbound in
            for try await bytes in inbound {
                self.state.withLock { state in
                    state.pieces += 1
                    state.isSending = true
                }
                if isWanted { isWanted = (try? await self.sink(bytes)) != nil }
                self.state.withLock { $0.isSending = false }
            }
        }
    }

    /// Closes the pump once no output has arrived for `idleTimeout`. Called after the process exits; cancellable.
    func windDown() async {
        var seen = self.state.withLock { $0.pieces }
        while (try? await self.clock.sleep(for: self.idleTimeout)) != nil {
            let state = self.state.withLock { $0 }
            // On an overloaded machine the pump itself may have stalled, so the pipe must be empty too.
            if let channel = state.channel, state.pieces == seen, !state.isSending, !self.pipe.isReadable {
                return channel.close(promise: nil)
            }
            seen = state.pieces
        }
    }
}
