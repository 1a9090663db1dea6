internal import Core
internal import Linux
internal import NIOCore
internal import NIOPosix

/// Answers UDP queries in batches on a dedicated thread. A flood therefore takes at most one CPU and delays no other
/// component, and the kernel drops the excess. Only a query for upstream servers becomes a task.
struct DatagramLoop: Sendable {
    private struct PendingQuery: Sendable {
        var exchange: DNSExchange
        let work: NameService.PendingWork
        let socket: UDPSocket
        let peer: UDPSocket.Endpoint
    }

    let sockets: [UDPSocket]
    let permission: QueryPermission
    let responder: QueryResponder

    /// Serves until cancelled.
    func run() async throws {
        let stop = try Descriptor.pipe()
        // The responder's quota bounds what is buffered.
        let (pending, handOver) = AsyncStream.makeStream(of: PendingQuery.self)
        let thread = NIOThreadPool(numberOfThreads: 1)
        thread.start()
        defer { thread.shutdownGracefully { _ in } }
        try await withThrowingDiscardingTaskGroup { group in
            group.addTask {
                defer { handOver.finish() }
                try await withTaskCancellationHandler {
                    try await thread.runIfActive { try self.serve(until: stop.reading, pending: handOver) }
                } onCancel: {
                    try? stop.writing.writeAll([0])
                }
            }
            for await query in pending {
                group.addTask {
                    var query = query
                    await self.responder.complete(&query.exchange, by: query.work)
                    query.socket.send(query.exchange.reply.bytes, to: query.peer)
                }
            }
        }
    }

    private func serve(until stop: Descriptor, pending: AsyncStream<PendingQuery>.Continuation) throws {
        var poller = Poller()
        for socket in self.sockets { _ = poller.add(socket.descriptor, for: .reading) }
        let stopPosition = poller.add(stop, for: .reading)
        var batch = DatagramBatch(sizeBytesMax: UInt16(DNSReply.receivedSizeBytesMax))
        var exchange = DNSExchange()
        while true {
            try poller.wait()
            guard poller.readiness(at: stopPosition).isEmpty else { return }
            for (position, socket) in self.sockets.enumerated() where !poller.readiness(at: position).isEmpty {
                batch.receive(from: socket)
                let start = self.responder.clock.steady()
                var answered = 0
                for index in 0..<batch.count {
                    let peer = batch.take(at: index, into: &exchange.query.bytes)
                    exchange.client = peer.address
                    guard self.permission.includes(peer.address) else {
                        if QueryResponder.refuse(&exchange) { batch.reply(at: index, with: exchange.reply.bytes) }
                        continue
                    }
                    switch self.responder.respond(to: &exchange, now: start) {
                    case .ignored:
                        continue
                    case .answered where exchange.reply.bytes.count > DNSReply.receivedSizeBytesMax:
                        // The batch has room only for replies of the usual size.
                        socket.send(exchange.reply.bytes, to: peer)
                        answered += 1
                    case .answered:
                        batch.reply(at: index, with: exchange.reply.bytes)
                        answered += 1
                    case .pending(let work):
                        pending.yield(PendingQuery(exchange: exchange, work: work, socket: socket, peer: peer))
                    }
                }
                batch.sendReplies(by: socket)
                self.responder.didAnswer(answered, since: start)
            }
        }
    }
}
