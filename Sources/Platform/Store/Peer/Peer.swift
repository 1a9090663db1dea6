internal import Core
internal import Logging
internal import Logs
internal import RPC
internal import Raft
internal import Storage
internal import Transport

/// One other member: its address, and a stream of messages to it.
final class Peer: Sendable {
    /// The dependencies shared by all peers.
    struct Context: Sendable {
        let cluster: UInt64
        let inbox: Mailbox<LogThread.Item>
        let snapshots: SnapshotFiles
        let clock: any WallClock
        let logger: Logger
    }

    /// The reconnect delay after a connection failure.
    private static let pause = Duration.milliseconds(100)
    /// The snapshot chunk size: bytes per message.
    private static let chunkBytes = 256 << 10
    private static let callTimeout = Duration.seconds(5)
    /// The metadata key of the cluster ID, sent with each call to detect members of other clusters.
    static let clusterKey = "x-etcd-cluster-id"

    let id: NodeID
    let outgoing = PeerOutgoing()
    private let client: GRPCClient
    private let transport: HTTPClient
    private let context: Context

    init(_ id: NodeID, url: HTTPURL, tls: TLSClientConfiguration?, context: Context) throws {
        self.id = id
        self.context = context
        var options = HTTPClientOptions()
        options.connectTimeout = .seconds(1)
        options.keepaliveInterval = .seconds(2)
        options.keepaliveTimeout = .seconds(2)
        self.transport = try HTTPClient(
            endpoint: url.endpoint,
            tls: url.isSecure ? tls ?? TLSClientConfiguration() : nil,
            options: options,
            logger: context.logger
        )
        self.client = GRPCClient(http: self.transport)
    }

    /// Calls a method of the member. Throws `GRPCStatus`.
    func call<Request, Response>(_ method: RPCMethod<Request, Response>, _ request: Request) async throws -> Response {
        try await self.client.call(method, request, timeout: Self.callTimeout, metadata: self.metadata)
    }

    /// Sends queued messages until the queue is closed. If the stream breaks, it drops the queued messages, notifies
    /// Raft and reconnects.
    func run() async {
        while !Task.isCancelled, let first = await self.outgoing.takeAll() {
            do {
                try await self.stream(beginningWith: first)
                break
            } catch {
                self.context.logger.failed(to: "reach store member", self.label, cause: error)
                self.outgoing.clear()
                let isRemoved = (error as? GRPCStatus)?.message == EtcdText.memberRemoved
                self.context.inbox.put(isRemoved ? .removed : .unreachable(self.id))
                // A cancelled pause ends the loop by its condition.
                try? await self.context.clock.sleep(for: Self.pause)
            }
        }
        await self.transport.shutdown()
    }

    private var label: String { String(self.id.rawValue, radix: 16) }
    private var metadata: RPCMetadata { [Self.clusterKey: String(self.context.cluster)] }

    private func stream(beginningWith first: [RaftMessage]) async throws {
        let (writer, reader) = try await self.client.bidirectional(StorePeer.PeerService.raft, metadata: self.metadata)
        try await race {
            // The peer responds only when it ends the stream.
            _ = try await reader.next()
            throw GRPCStatus(.unavailable, "the peer ended the stream")
        } against: {
            var batch: [RaftMessage]? = first
            // A stream that the peer refuses ends only after its first writes.
            var provenAt: Instant? = self.context.clock.steady() + .seconds(1)
            while let messages = batch {
                try await self.write(messages, to: writer)
                if let due = provenAt, self.context.clock.steady() >= due {
                    provenAt = nil
                    self.context.logger.succeeded(to: "reach store member", self.label)
                }
                batch = await self.outgoing.takeAll()
            }
            try await writer.finish()
        }
    }

    private func write(_ messages: [RaftMessage], to writer: RPCWriter<StorePeer.RaftBatch>) async throws {
        var batch: [StorePeer.RaftMessage] = []
        for message in messages {
            guard case .snapshot(let snapshot) = message.body else {
                batch.append(StorePeer.RaftMessage(message))
                continue
            }
            let isSent = await self.send(snapshot, StorePeer.RaftMessage(message))
            self.context.snapshots.remove(snapshot)
            self.context.inbox.put(.snapshotSent(to: self.id, succeeded: isSent))
        }
        if !batch.isEmpty { try await writer.write(StorePeer.RaftBatch { $0.messages = batch }) }
    }

    private func send(_ snapshot: LogSnapshot, _ announcement: StorePeer.RaftMessage) async -> Bool {
        do {
            let file = try self.context.snapshots.open(snapshot)
            let size = try file.size()
            let call = try await self.client.bidirectional(StorePeer.PeerService.snapshot, metadata: self.metadata)
            try await call.writer.write(StorePeer.SnapshotChunk { $0.announcement = announcement })
            var checksum = StreamChecksum()
            for offset in stride(from: 0, to: size, by: Self.chunkBytes) {
                let bytes = try file.read(at: offset, count: min(Self.chunkBytes, size - offset))
                checksum.add(bytes)
                let isLast = offset + Self.chunkBytes >= size
                let sum = checksum.value
                try await call.writer.write(
                    StorePeer.SnapshotChunk { chunk in
                        chunk.data = bytes
                        if isLast { chunk.checksum = sum }
                    }
                )
            }
            try await call.writer.finish()
            return try await call.reader.next() != nil
        } catch {
            self.context.logger.warning(
                "failed to send snapshot",
                metadata: ["raft.peer": "\(self.id.rawValue)", "error": "\(error)"]
            )
            return false
        }
    }
}
