internal import Core
internal import Logging
internal import Logs
internal import NodeState
internal import Synchronization
internal import Transport

/// Listens at the host's published ports, and passes each connection on to the first node that accepts it.
///
/// Unlike DNAT, a relay also serves 127.0.0.1, finds out whether another program has the port, and tries the next node.
/// Confined to the task that owns it.
struct PortPublisher {
    /// A port, with the addresses of the nodes behind it in the order in which they are tried.
    typealias Route = (port: PublishedPort, nodes: [String])

    /// The nodes behind a port, which its relay reads for each connection. State: `Mutex`.
    private final class Targets: Sendable {
        let list = Mutex<[TCPRelay.Target]>([])
    }

    private struct Listener {
        let relay: TCPRelay
        let targets: Targets
        /// Finishing it ends the relay.
        let stop: AsyncStream<Void>.Continuation
        /// Has an element when the relay listens, and ends when it no longer does.
        let life: AsyncThrowingStream<Void, any Error>
    }

    /// The address that stands for all of the host's.
    private let anyAddress: String
    private let logger: Logger
    private var listeners: [PublishedPort: Listener] = [:]

    init(anyAddress: String, logger: Logger) {
        self.anyAddress = anyAddress
        self.logger = logger
    }

    /// Opens and closes ports until the host has these, and closes the connections to nodes that have left a route.
    /// - Parameter group: runs the relays.
    mutating func publish(_ routes: [Route], in group: inout ThrowingDiscardingTaskGroup<any Error>) async
        -> [PublicationRecord.Entry]
    {
        for (port, listener) in self.listeners where !routes.contains(where: { $0.port == port }) {
            self.listeners[port] = nil
            listener.stop.finish()
            // Another route may be waiting for the port.
            var life = listener.life.makeAsyncIterator()
            _ = try? await life.next()
            self.logger.info("closed a port", metadata: [LogKey.name: "\(port)"])
        }
        var entries: [PublicationRecord.Entry] = []
        for route in routes {
            do {
                try await self.publish(route, in: &group)
                entries.append(.init(mapping: route.port))
            } catch {
                entries.append(.init(mapping: route.port, failure: "\(error)"))
            }
        }
        return entries
    }

    private mutating func publish(_ route: Route, in group: inout ThrowingDiscardingTaskGroup<any Error>) async throws {
        let wanted = route.nodes.map { TCPRelay.Target(host: $0, port: route.port.nodePort) }
        if let listener = self.listeners[route.port] {
            listener.targets.list.withLock { $0 = wanted }
            // A node that is off, paused or cut off does not close its connections itself.
            for target in listener.relay.connected.subtracting(wanted) { listener.relay.disconnect(from: target) }
            return
        }
        let targets = Targets()
        targets.list.withLock { $0 = wanted }
        let relay = TCPRelay(logger: self.logger) { _ in targets.list.withLock { $0 } }
        let (stopped, stop) = AsyncStream.makeStream(of: Void.self)
        let (life, report) = AsyncThrowingStream.makeStream(of: Void.self)
        group.addTask { [host = route.port.address ?? self.anyAddress, port = route.port.port] in
            do {
                try await withThrowingTaskGroup(of: Void.self) { parts in
                    parts.addTask { try await relay.run(host: host, port: port) { _ in report.yield() } }
                    parts.addTask { for await _ in stopped {} }
                    defer { parts.cancelAll() }
                    try await parts.next()
                }
                report.finish()
            } catch {
                report.finish(throwing: error)
            }
        }
        var events = life.makeAsyncIterator()
        try await events.next()
        self.listeners[route.port] = Listener(relay: relay, targets: targets, stop: stop, life: life)
        self.logger.info("published a port", metadata: [LogKey.name: "\(route.port)"])
    }
}
