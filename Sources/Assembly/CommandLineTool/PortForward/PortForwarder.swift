internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
internal import NIOCore
internal import Signals
internal import Streams
internal import Synchronization
internal import Transport

/// Forwards connections from local ports to a pod, until it is interrupted or loses the connection to the pod. Each
/// connection uses two streams of one session, one for data and one for errors.
final class PortForwarder: Sendable {
    private static let subprotocol = "SPDY/3.1+portforward.k8s.io"

    private let terminal: any OutputStreams
    private let session: SPDYConnection
    private let requests = Mutex<Int>(0)

    private init(_ socket: WebSocketConnection, _ terminal: any OutputStreams) {
        self.terminal = terminal
        self.session = SPDYConnection(WebSocketTunnel(socket), role: .client)
    }

    /// Connects to a pod.
    static func connect(to pod: CoreV1.Pod, _ session: Session) async throws -> PortForwarder {
        let request = APIRequest(
            .get,
            GroupVersionResource(group: "", version: "v1", resource: "pods"),
            namespace: pod.metadata.namespace,
            name: pod.metadata.name,
            subresource: "portforward"
        )
        do {
            let connection = try await session.client.upgrade(request, subprotocols: [Self.subprotocol])
            return PortForwarder(connection.socket, session.terminal)
        } catch let error as ClientError where error.code == .cannotUpgrade {
            throw CommandError("error upgrading connection: unable to upgrade connection: \(error.message)")
        } catch let error as StatusError {
            throw CommandError("error upgrading connection: \(error.status.message)")
        }
    }

    /// Forwards what the listeners accept.
    ///
    /// - Throws: `CommandError` when the connection to the pod is lost. An interrupt ends it without an error.
    func run(_ listeners: PortListeners) async throws {
        let interrupts = await SignalTrap.stream(of: Signal.interrupt)
        let isLost = await withTaskGroup(of: Bool.self) { group in
            group.addTask {
                await self.session.run()
                return true
            }
            group.addTask {
                for await _ in interrupts { break }
                return false
            }
            for listener in listeners.listeners {
                group.addTask {
                    await self.accept(listener)
                    return true
                }
            }
            let isLost = await group.next() ?? true
            group.cancelAll()
            return isLost
        }
        if isLost { throw CommandError("lost connection to pod") }
    }

    private func accept(_ listener: PortListeners.Listener) async {
        try? await listener.socket.executeThenClose { connections in
            try await withThrowingDiscardingTaskGroup { group in
                for try await connection in connections {
                    group.addTask { await self.forward(connection, listener.mapping) }
                }
            }
        }
    }

    private func forward(_ connection: PortListeners.Connection, _ mapping: PortMapping) async {
        self.terminal.write("Handling connection for \(mapping.local)\n")
        let id = self.requests.withLock { next in
            defer { next += 1 }
            return next
        }
        let (port, request) = (String(mapping.remote), String(id))
        let failure: String?
        do {
            let errors = try await self.session.open(["streamtype": "error", "port": port, "requestid": request])
            await errors.finish()
            let data = try await self.session.open(["streamtype": "data", "port": port, "requestid": request])
            try? await connection.executeThenClose { inbound, outbound in
                await Self.relay(data, from: inbound, to: outbound)
            }
            // Data that has not been sent to the pod yet is dropped.
            await data.reset()
            failure = await Self.text(of: errors)
        } catch {
            failure = nil
            try? await connection.channel.close().get()
        }
        guard let failure else { return }
        let text = "an error occurred forwarding \(mapping.local) -> \(mapping.remote): \(failure)"
        self.terminal.writeError(LogLine.error("Unhandled Error", text))
        self.session.close()
    }

    /// Copies both ways until the pod has sent all, or takes no more.
    private static func relay(
        _ data: SPDYStream,
        from inbound: NIOAsyncChannelInboundStream<ByteBuffer>,
        to outbound: NIOAsyncChannelOutboundWriter<ByteBuffer>
    ) async {
        await withTaskGroup(of: Void.self) { group in
            group.addTask {
                do {
                    for try await bytes in inbound { try await data.write(bytes) }
                    if !Task.isCancelled { await data.finish() }
                } catch {
                    // The local client or the session is gone.
                    data.input.cancel()
                }
            }
            while let bytes = await data.input.next() {
                guard (try? await outbound.write(bytes)) != nil else { break }
            }
            group.cancelAll()
        }
    }

    /// Reads the error stream to its end; returns nil if it is empty.
    private static func text(of errors: SPDYStream) async -> String? {
        var text = ByteBuffer()
        while let bytes = await errors.input.next() { text.writeImmutableBuffer(bytes) }
        return text.readableBytes > 0 ? String(buffer: text) : nil
    }
}
