internal import Core
internal import DNSMessages
internal import Glibc
internal import Linux
internal import Node
internal import Reporting

/// One question to an address, asked from inside a pod or from the host.
struct NetworkProbe: Sendable {
    /// The packets that are sent, and the answer that counts.
    enum Kind: Sendable {
        /// A TCP connection that is accepted.
        case connection(port: Int)
        /// A TCP connection that the server closes after the client. The kernel accepts one even if the server hangs.
        case hangUp(port: Int)
        /// A TCP connection that is accepted or refused: either needs a packet in each direction.
        case knock(port: Int)
        /// An ICMP echo of this size with its IP header. It may be fragmented once a router has reported a smaller MTU,
        /// so it fails only where large packets vanish.
        case echo(sizeBytes: Int = 84)
        /// A DNS query that gets any response.
        case query(String)
        /// A DNS query that gets a response without an error.
        case lookup(String)
    }

    let kind: Kind
    let address: IPAddress
    /// The time after which the question is asked again.
    private var attemptMilliseconds = 700

    init(_ kind: Kind, _ address: IPAddress) {
        self.kind = kind
        self.address = address
    }

    /// The same probe for a peer that may be slow.
    var prolonged: NetworkProbe {
        var probe = self
        probe.attemptMilliseconds = 4000
        return probe
    }

    /// Asks until there is an answer, or until `timeout` is over. Returns the last failure, or nil for an answer.
    /// - Parameter pod: the pod to ask from; nil for the host.
    func failure(from pod: PodNamespace?, timeout: Duration) async -> String? {
        var failure: String?
        _ = try? await becomesTrue(within: timeout, every: .milliseconds(50)) {
            do {
                try await Self.onThread(in: pod) { try self.ask() }
                failure = nil
            } catch {
                let errno = (error as? SyscallError)?.errno
                failure = errno.map { $0 == ETIMEDOUT ? "no answer" : ErrorNumber.text($0) } ?? "\(error)"
            }
            return failure == nil
        }
        return failure
    }

    private func ask() throws {
        func connect(_ kind: ProbeSocket.Kind, port: Int) throws(SyscallError) -> ProbeSocket {
            try ProbeSocket(kind, to: self.address, port: port, timeoutMilliseconds: self.attemptMilliseconds)
        }
        let id = UInt16.random(in: 0...UInt16.max)
        switch self.kind {
        case .connection(let port): _ = try connect(.tcp, port: port)
        case .hangUp(let port):
            let socket = try connect(.tcp, port: port)
            socket.finishSending()
            do { _ = try socket.receive() } catch { guard error.errno == ECONNRESET else { throw error } }
        case .knock(let port):
            do { _ = try connect(.tcp, port: port) } catch { guard error.errno == ECONNREFUSED else { throw error } }
        case .echo(let size):
            let socket = try connect(.icmp, port: 0)
            let request = Self.echoRequest(id: id, sizeBytes: size, isIPv4: self.address.isIPv4)
            try socket.send(request)
            // A raw socket also gets the answers to other probes.
            for _ in 0..<64 {
                let bytes = try socket.receive()
                let reply = Array(bytes.dropFirst(self.address.isIPv4 ? Int((bytes.first ?? 0) & 15) * 4 : 0))
                if reply.count >= 8, reply[0] == (self.address.isIPv4 ? 0 : 129), reply[4..<8] == request[4..<8] {
                    return
                }
            }
            throw SyscallError(call: "recv", errno: ETIMEDOUT)
        case .query(let name), .lookup(let name):
            var query = DNSMessage(id: id)
            query.recursionDesired = true
            query.questions = [DNSQuestion(name: DNSName(name) ?? .root, type: name == "." ? .ns : .a)]
            let socket = try connect(.udp, port: 53)
            try socket.send(query.bytes())
            let response = try socket.receive()
            guard case .lookup = self.kind, let code = response.dropFirst(3).first.map({ $0 & 15 }), code != 0 else {
                return
            }
            throw BootstrapError(.notReady, code == 3 ? "NXDOMAIN" : code == 2 ? "SERVFAIL" : "response code \(code)")
        }
    }

    /// Returns an echo request (RFC 792, RFC 4443 §4.1). For IPv6, the kernel fills in the checksum.
    static func echoRequest(id: UInt16, sizeBytes: Int, isIPv4: Bool) -> [UInt8] {
        let checksum = isIPv4 ? ~UInt16((0x0800 + UInt32(id)) % 0xffff) : 0
        return [isIPv4 ? 8 : 128, 0] + Netlink.bytes(checksum.bigEndian) + Netlink.bytes(id.bigEndian) + [0, 0]
            + [UInt8](repeating: 0, count: max(0, sizeBytes - (isIPv4 ? 28 : 48)))
    }

    private final class Work {
        let run: @Sendable () -> Void

        init(_ run: @escaping @Sendable () -> Void) { self.run = run }
    }

    /// Runs blocking work in a pod's network namespace. Its thread ends with it, so nothing else runs in there.
    static func onThread<Value: Sendable>(in pod: PodNamespace?, _ body: @escaping @Sendable () throws -> Value)
        async throws -> Value
    {
        try await withCheckedThrowingContinuation { continuation in
            let work = Unmanaged.passRetained(
                Work {
                    continuation.resume(
                        with: Result {
                            if let pod { try CurrentProcess.join(namespaceAt: pod.path) }
                            return try body()
                        }
                    )
                }
            )
            let status = Self.startThread(work.toOpaque())
            guard status != 0 else { return }
            work.release()
            continuation.resume(throwing: SyscallError(call: "pthread_create", errno: status))
        }
    }

    private static func startThread(_ work: UnsafeMutableRawPointer) -> Int32 {
        var thread = pthread_t()
        let status = pthread_create(
            &thread,
            nil,
            { pointer in
                if let pointer { Unmanaged<Work>.fromOpaque(pointer).takeRetainedValue().run() }
                return nil
            },
            work
        )
        if status == 0 { pthread_detach(thread) }
        return status
    }
}
