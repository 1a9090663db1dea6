internal import Linux

/// Streams a container's output to the clients of a socket. A frame is one byte that names the stream (1 or 2), a
/// four-byte big-endian length, and the output. A slow client blocks the container, as its terminal would; a client
/// that disconnects does not.
final class AttachHub {
    /// The number of bytes that may be queued for one client before the container is blocked.
    private static let pendingBytesMax = 256 << 10
    private static let clientsMax = 64

    private final class Client {
        let socket: Descriptor
        var pending: [UInt8] = []
        var token: EventLoop.Token?
        init(_ socket: Descriptor) { self.socket = socket }
    }

    private let loop: EventLoop
    private let path: String
    private let listener: Descriptor
    private var listening: EventLoop.Token?
    private var clients: [Client] = []
    private var isFinished = false
    /// A reference to itself, which keeps the hub alive until the last output has been sent.
    private var anchor: AttachHub?
    /// Called when no reader is too far behind any more.
    var didCatchUp: () -> Void = {}
    /// Called when the last output has left after `finish()`.
    var didEnd: () -> Void = {}

    /// Listens at `path`, removing any socket that a dead shim left there.
    init(path: String, loop: EventLoop) throws(SyscallError) {
        try Files.remove(path)
        self.loop = loop
        self.path = path
        self.listener = try UnixSocket.listen(at: path, backlog: 8)
        self.listening = loop.watch(self.listener, for: .reading) { [unowned self] _ in self.acceptWaiting() }
    }

    /// True if an attached client lags so far that backpressure is needed.
    var isBehind: Bool { self.clients.contains { $0.pending.count > Self.pendingBytesMax } }

    /// Accepts the clients that have connected by now, so that they get the output that follows.
    func acceptWaiting() {
        guard !self.isFinished else { return }
        for _ in 0..<Self.clientsMax {
            guard let socket = try? UnixSocket.accept(from: self.listener) else { return }
            if self.clients.count < Self.clientsMax { self.add(socket) }
        }
    }

    /// Sends a piece of output to all clients.
    func send(stream: UInt8, _ bytes: UnsafeRawBufferPointer) {
        guard !self.clients.isEmpty, !bytes.isEmpty else { return }
        let count = UInt32(bytes.count)
        let head = [stream] + (0..<4).map { UInt8(truncatingIfNeeded: count >> (24 - $0 * 8)) }
        for client in self.clients {
            client.pending.append(contentsOf: head)
            client.pending.append(contentsOf: bytes)
            self.flush(client)
        }
    }

    /// Ends the output. Each connection is closed once its data is sent, even if the hub's owner releases it before.
    func finish() {
        guard !self.isFinished else { return }
        self.isFinished = true
        self.stopListening()
        self.didCatchUp = {}
        self.anchor = self
        for client in self.clients { self.flush(client) }
        if self.clients.isEmpty { self.end() }
    }

    private func end() {
        guard self.anchor != nil else { return }
        // `anchor` may be the last reference to the hub.
        withExtendedLifetime(self) {
            self.anchor = nil
            self.didEnd()
        }
    }

    private func stopListening() {
        guard let token = self.listening else { return }
        self.loop.cancel(token)
        self.listening = nil
        try? Files.remove(self.path)
    }

    private func add(_ socket: Descriptor) {
        let client = Client(socket)
        self.clients.append(client)
        // Clients send nothing, so a readable socket means that the client has disconnected.
        client.token = self.loop.watch(socket, for: .reading) { [unowned self, unowned client] readiness in
            self.serve(client, readiness)
        }
    }

    private func serve(_ client: Client, _ readiness: Poller.Readiness) {
        if readiness.contains(.reading), self.isGone(client) { return self.drop(client) }
        self.flush(client)
    }

    private func isGone(_ client: Client) -> Bool {
        withUnsafeTemporaryAllocation(byteCount: 64, alignment: 1) { buffer in
            do throws(SyscallError) {
                return try client.socket.read(into: buffer) == 0
            } catch {
                return !error.wouldBlock
            }
        }
    }

    private func flush(_ client: Client) {
        while !client.pending.isEmpty {
            var result: Result<Int, SyscallError> = .success(0)
            client.pending.withUnsafeBytes { bytes in
                do throws(SyscallError) {
                    result = .success(try client.socket.write(bytes))
                } catch {
                    result = .failure(error)
                }
            }
            switch result {
            case .success(let count): client.pending.removeFirst(count)
            case .failure(let error):
                guard error.wouldBlock else { return self.drop(client) }
                if let token = client.token { self.loop.change(token, to: [.reading, .writing]) }
                return
            }
        }
        if self.isFinished { return self.drop(client) }
        if let token = client.token { self.loop.change(token, to: .reading) }
        if !self.isBehind { self.didCatchUp() }
    }

    private func drop(_ client: Client) {
        if let token = client.token { self.loop.cancel(token) }
        self.clients.removeAll { $0 === client }
        if !self.isBehind { self.didCatchUp() }
        if self.isFinished, self.clients.isEmpty { self.end() }
    }
}
