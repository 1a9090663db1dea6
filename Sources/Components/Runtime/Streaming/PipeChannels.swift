internal import Linux
internal import NIOCore
internal import NIOPosix
internal import Transport

/// Named pipes and sockets on event loops: on the caller's own, if a loop hosts it.
enum PipeChannels {
    /// Begins to read; it ends when the last writer has gone.
    static func reading(_ pipe: Descriptor) async throws -> NIOAsyncChannel<ByteBuffer, Never> {
        try await NIOPipeBootstrap(group: TransportLoops.shared.any())
            .takingOwnershipOfDescriptor(input: try pipe.duplicate()) { channel in
                channel.eventLoop.makeCompletedFuture {
                    try NIOAsyncChannel<ByteBuffer, Never>(wrappingChannelSynchronously: channel)
                }
            }
    }

    /// Opens a named pipe for writing; nil when nobody reads it any more.
    static func writing(_ path: String) async throws -> (any Channel)? {
        guard let pipe = try? Descriptor(path: path, [.writeOnly, .nonblocking]) else { return nil }
        return try await NIOPipeBootstrap(group: TransportLoops.shared.any())
            .takingOwnershipOfDescriptor(output: try pipe.duplicate()).get()
    }

    /// Copies all input to the channel, flushing each piece before the next, so that nothing is lost at the end. Throws
    /// when the reader is gone, or on cancellation, which closes the channel.
    static func copy(_ input: BytePipe, to channel: any Channel) async throws {
        try await withTaskCancellationHandler {
            while let bytes = await input.next() { try await channel.writeAndFlush(bytes).get() }
        } onCancel: {
            channel.close(promise: nil)
        }
    }

    /// Wraps a connected socket in a channel that supports half-closure.
    static func socket(_ socket: Descriptor) async throws -> NIOAsyncChannel<ByteBuffer, Never> {
        try await ClientBootstrap(group: TransportLoops.shared.any())
            .channelOption(.allowRemoteHalfClosure, value: true)
            .withConnectedSocket(try socket.duplicate()) { channel in
                channel.readInBulk()
                return channel.eventLoop.makeCompletedFuture {
                    try NIOAsyncChannel<ByteBuffer, Never>(wrappingChannelSynchronously: channel)
                }
            }
    }
}
