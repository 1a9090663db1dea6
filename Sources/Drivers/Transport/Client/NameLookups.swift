package import Core
internal import Dispatch
internal import Glibc
package import NIOCore
package import NIOPosix
internal import Synchronization

/// A host name resolver that tracks the lookups in progress.
///
/// The C library's lookup blocks, for half a minute or more if no name server answers. So each name gets its own
/// thread, which concurrent callers share, and no name waits for another. An IP address is never looked up. State:
/// `Mutex`.
package final class NameLookups: Sendable {
    /// The lookups of this process, by getaddrinfo(3).
    package static let shared = NameLookups { try SystemLookup.addresses(of: $0) }

    /// The maximum number of names being looked up at once. Further lookups fail immediately.
    private static let namesMax = 64

    private typealias Answer = EventLoopPromise<[SocketAddress]>

    private let lookUp: @Sendable (String) throws -> [SocketAddress]
    private let waiting = Mutex<[String: [Answer]]>([:])

    /// Creates a resolver that calls `lookUp`, which may block.
    init(lookUp: @escaping @Sendable (String) throws -> [SocketAddress]) {
        self.lookUp = lookUp
    }

    /// The addresses of a host, in the order in which they are to be tried.
    package func addresses(of host: String) async throws -> [IPAddress] {
        let found = try await self.addresses(of: host, on: TransportLoops.shared.any()).get()
        return found.compactMap(\.ipAddress).compactMap { IPAddress($0) }
    }

    /// The addresses of a host, all with port 0.
    func addresses(of host: String, on eventLoop: any EventLoop) -> EventLoopFuture<[SocketAddress]> {
        if let address = try? SocketAddress(ipAddress: host, port: 0) {
            return eventLoop.makeSucceededFuture([address])
        }
        let answer = eventLoop.makePromise(of: [SocketAddress].self)
        enum Action { case wait, begin, refuse }
        let action: Action = self.waiting.withLock { waiting in
            if waiting[host] != nil {
                waiting[host]?.append(answer)
                return .wait
            }
            guard waiting.count < Self.namesMax else { return .refuse }
            waiting[host] = [answer]
            return .begin
        }
        switch action {
        case .wait: break
        case .begin:
            // A serial queue has a thread of its own for as long as it works, however many others are blocked.
            DispatchQueue(label: "name lookup").async { self.finish(host, with: Result { try self.lookUp(host) }) }
        case .refuse:
            let text = "look up \(host): \(Self.namesMax) names wait for an answer; is the name server reachable?"
            answer.fail(TransportError(.connectFailed, text))
        }
        return answer.futureResult
    }

    private func finish(_ host: String, with result: Result<[SocketAddress], any Error>) {
        for answer in self.waiting.withLock({ $0.removeValue(forKey: host) }) ?? [] { answer.completeWith(result) }
    }
}

extension ClientBootstrap {
    /// Connects to a host by its address, or by its name without holding up other connections.
    package func connect(
        toHost host: String,
        port: Int,
        lookups: NameLookups = .shared
    ) -> EventLoopFuture<any Channel> {
        let addresses = lookups.addresses(of: host, on: TransportLoops.shared.any()).map { addresses in
            addresses.map { address in
                var address = address
                address.port = port
                return address
            }
        }
        return self.resolver(KnownAddresses(addresses: addresses)).connect(host: host, port: port)
    }
}

/// Tells a bootstrap the addresses of the one host that it asks for.
private struct KnownAddresses: Resolver {
    let addresses: EventLoopFuture<[SocketAddress]>

    func initiateAQuery(host: String, port: Int) -> EventLoopFuture<[SocketAddress]> {
        self.addresses.map { $0.filter { $0.protocol == .inet } }
    }

    func initiateAAAAQuery(host: String, port: Int) -> EventLoopFuture<[SocketAddress]> {
        self.addresses.map { $0.filter { $0.protocol == .inet6 } }
    }

    func cancelQueries() {}
}

/// The lookup of host names by the C library: `/etc/hosts`, then name servers, as nsswitch.conf(5) says.
enum SystemLookup {
    /// The addresses of a host in the order in which they are to be tried (RFC 6724). Blocks.
    static func addresses(of host: String) throws -> [SocketAddress] {
        var hints = addrinfo()
        hints.ai_socktype = Int32(SOCK_STREAM.rawValue)
        hints.ai_protocol = Int32(IPPROTO_TCP)
        var list: UnsafeMutablePointer<addrinfo>?
        let status = getaddrinfo(host, nil, &hints, &list)
        guard status == 0 else {
            throw TransportError(.connectFailed, "look up \(host): \(String(cString: gai_strerror(status)))")
        }
        defer { freeaddrinfo(list) }
        var addresses: [SocketAddress] = []
        var next = list
        while let entry = next?.pointee {
            next = entry.ai_next
            guard let address = entry.ai_addr else { continue }
            switch entry.ai_family {
            case AF_INET:
                address.withMemoryRebound(to: sockaddr_in.self, capacity: 1) {
                    addresses.append(SocketAddress($0.pointee, host: host))
                }
            case AF_INET6:
                address.withMemoryRebound(to: sockaddr_in6.self, capacity: 1) {
                    addresses.append(SocketAddress($0.pointee, host: host))
                }
            default: continue
            }
        }
        return addresses
    }
}
