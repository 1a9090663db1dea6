internal import ClientSession
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
internal import NIOCore
internal import Signals

/// Forwards connections from local ports to a pod, until it is interrupted or loses the connection to the pod.
struct PortForwarder: Sendable {
    let tunnel: PodTunnel
    let terminal: any OutputStreams

    /// Connects to a pod.
    static func connect(to pod: CoreV1.Pod, _ session: Session) async throws -> PortForwarder {
        do {
            let tunnel = try await PodTunnel(
                toPod: pod.metadata.name,
                namespace: pod.metadata.namespace,
                client: session.client
            )
            return PortForwarder(tunnel: tunnel, terminal: session.terminal)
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
                await self.tunnel.run()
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
        let mapping = listener.mapping
        await self.tunnel.serve(listener.socket, port: mapping.remote) {
            self.terminal.write("Handling connection for \(mapping.local)\n")
        } onFailure: { failure in
            let text = "an error occurred forwarding \(mapping.local) -> \(mapping.remote): \(failure)"
            self.terminal.writeError(LogLine.error("Unhandled Error", text))
            self.tunnel.close()
        }
    }
}
