internal import ClientSession
internal import KubernetesClient
internal import Linux
internal import NIOCore

/// The sockets that wait for connections to be forwarded.
struct PortListeners: Sendable {
    /// A listening socket and its port mapping, with the local port resolved.
    struct Listener: Sendable {
        var socket: PodTunnel.Socket
        var mapping: PortMapping
    }

    private(set) var listeners: [Listener] = []

    /// Listens for all mappings, and prints each success and failure.
    ///
    /// - Throws: `CommandError` when no port can be listened on at all.
    init(_ mappings: [PortMapping], on addresses: [ListenAddress], _ terminal: any OutputStreams) async throws {
        var known: [PortMapping] = []
        var isAny = false
        for mapping in mappings {
            var mapping = mapping
            do {
                try await self.listen(&mapping, on: addresses, terminal)
                isAny = true
            } catch {
                terminal.writeError("Unable to listen on port \(mapping.local): \(error)\n")
            }
            known.append(mapping)
        }
        guard isAny else {
            let ports = known.map(\.description).joined(separator: " ")
            throw CommandError("unable to listen on any of the requested ports: [\(ports)]")
        }
    }

    private mutating func listen(
        _ mapping: inout PortMapping,
        on addresses: [ListenAddress],
        _ terminal: any OutputStreams
    ) async throws(CommandError) {
        var failures: [(text: String, isOptional: Bool)] = []
        for address in addresses {
            do {
                let socket = try await PodTunnel.listen(on: address.host, port: mapping.local)
                if let port = socket.channel.localAddress?.port { mapping.local = UInt16(port) }
                let from = address.withPort(mapping.local)
                terminal.write("Forwarding from \(from) -> \(mapping.remote)\n")
                self.listeners.append(Listener(socket: socket, mapping: mapping))
            } catch {
                let cause = (error as? IOError).map { ErrorNumber.text($0.errnoCode).lowercased() } ?? "\(error)"
                let place = "\(address.network) \(address.withPort(mapping.local))"
                let text = "unable to create listener: Error listen \(place): bind: \(cause)"
                failures.append((text, address.isOptional))
            }
        }
        let optional = addresses.filter(\.isOptional).count
        let isWithoutLocalhost = optional > 0 && failures.filter(\.isOptional).count == optional
        guard isWithoutLocalhost || failures.contains(where: { !$0.isOptional }) else { return }
        let texts = failures.map(\.text).joined(separator: " ")
        throw CommandError("Listeners failed to create with the following errors: [\(texts)]")
    }
}
