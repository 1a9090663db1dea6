internal import NIOCore

/// The send buffer of one exchange: a task's output that the event loop has not yet written.
///
/// Transitions: awaiting head → body → finished; any → failed. Writers wait while more than `bytesMax` are unsent. Time
/// is a tick count.
struct OutboundMachine: ~Copyable {
    typealias Waiter = CheckedContinuation<Void, any Error>

    private enum Phase {
        case awaitingHead
        case body
        case finished
        case failed(any Error)
    }

    private var parts: [OutboundPart] = []
    private var phase: Phase
    private(set) var unsentBytes = 0
    private let bytesMax: Int
    private var waiters: [(id: UInt64, bytesMax: Int, waiter: Waiter)] = []
    private var waiterNext: UInt64 = 0
    /// The number of ticks since the peer last read something.
    private var idleTicks = 0
    private(set) var resetCode: UInt32?

    init(bytesMax: Int, sendsResponse: Bool) {
        self.bytesMax = bytesMax
        self.phase = sendsResponse ? .awaitingHead : .body
    }

    /// True if the head was sent.
    var hasHead: Bool {
        if case .awaitingHead = self.phase { false } else { true }
    }

    /// True if the last part was sent or nothing more can be sent.
    var isOver: Bool {
        switch self.phase {
        case .awaitingHead, .body: false
        case .finished, .failed: true
        }
    }

    // MARK: Writing task

    mutating func send(request: HTTPRequestHead) {
        self.parts.append(.request(request))
    }

    mutating func send(response: HTTPResponseHead) throws {
        switch self.phase {
        case .awaitingHead:
            // An informational response (RFC 9110 §15.2) precedes the real one; 101 is final on its connection.
            if response.status >= 200 || response.status == 101 { self.phase = .body }
            self.parts.append(.response(response))
        case .body, .finished: throw TransportError(.misuse, "send a second response head")
        case .failed(let error): throw error
        }
    }

    /// Sends a whole response in one step.
    mutating func send(response: HTTPResponseHead, body: ByteBuffer?, trailers: HTTPHeaders?) throws {
        self.parts.reserveCapacity(3)
        try self.send(response: response)
        if let body { _ = try self.write(body) }
        try self.finish(trailers: trailers)
    }

    /// Queues data. Returns the number of unsent bytes at which the writer may go on; nil if it need not wait.
    mutating func write(_ data: ByteBuffer) throws -> Int? {
        switch self.phase {
        case .awaitingHead: throw TransportError(.misuse, "write a body before its head")
        case .finished: throw TransportError(.misuse, "write a body after its end")
        case .failed(let error): throw error
        case .body: break
        }
        guard data.readableBytes > 0 else { return nil }
        self.parts.append(.data(data))
        self.unsentBytes += data.readableBytes
        return self.unsentBytes > self.bytesMax ? self.bytesMax / 2 : nil
    }

    /// Queues data if the buffer is not over its limit, and returns whether it did.
    mutating func offer(_ data: ByteBuffer) -> Bool {
        guard case .body = self.phase, self.unsentBytes <= self.bytesMax else { return false }
        self.parts.append(.data(data))
        self.unsentBytes += data.readableBytes
        return true
    }

    /// Returns a new ID for a writer that is about to wait.
    mutating func makeWaiterID() -> UInt64 {
        self.waiterNext += 1
        return self.waiterNext
    }

    /// Lets a writer wait until no more than `bytes` are unsent. Returns false if that is so already.
    mutating func wait(id: UInt64, untilUnsent bytes: Int, _ waiter: Waiter) throws -> Bool {
        if case .failed(let error) = self.phase { throw error }
        guard self.unsentBytes > bytes else { return false }
        self.waiters.append((id, bytes, waiter))
        return true
    }

    /// Counts a tick and returns the number of ticks in which the peer has read none of the pending data.
    mutating func tick() -> Int {
        self.idleTicks += self.unsentBytes > 0 ? 1 : 0
        return self.idleTicks
    }

    mutating func cancelWait(id: UInt64) -> Waiter? {
        guard let index = self.waiters.firstIndex(where: { $0.id == id }) else { return nil }
        return self.waiters.remove(at: index).waiter
    }

    mutating func finish(trailers: HTTPHeaders?) throws {
        switch self.phase {
        case .awaitingHead: throw TransportError(.misuse, "end a body before its head")
        case .finished: throw TransportError(.misuse, "end a body twice")
        case .failed(let error): throw error
        case .body: break
        }
        self.phase = .finished
        self.parts.append(.end(trailers: trailers))
    }

    /// Aborts the exchange with an HTTP/2 error code. Returns the writers to resume; nil if it had already failed.
    mutating func reset(code: UInt32, error: any Error) -> [Waiter]? {
        if case .failed = self.phase { return nil }
        guard self.resetCode == nil else { return nil }
        self.resetCode = code
        return self.fail(error)
    }

    // MARK: Event loop

    mutating func takeParts() -> ArraySlice<OutboundPart> {
        var taken: [OutboundPart] = []
        swap(&taken, &self.parts)
        return taken[...]
    }

    /// Records that `bytes` were sent. Returns the writers to resume.
    mutating func sent(_ bytes: Int) -> [Waiter] {
        // An aborted exchange has already reset its count to zero.
        self.unsentBytes = max(0, self.unsentBytes - bytes)
        self.idleTicks = 0
        guard !self.waiters.isEmpty else { return [] }
        let unsentBytes = self.unsentBytes
        let ready = self.waiters.filter { $0.bytesMax >= unsentBytes }
        self.waiters.removeAll { $0.bytesMax >= unsentBytes }
        return ready.map(\.waiter)
    }

    /// Fails the stream and drops unsent data. Returns the writers to resume.
    mutating func fail(_ error: any Error) -> [Waiter] {
        if case .failed = self.phase { return [] }
        self.phase = .failed(error)
        self.parts.removeAll()
        self.unsentBytes = 0
        defer { self.waiters.removeAll() }
        return self.waiters.map(\.waiter)
    }
}
