internal import Core
internal import NIOCore
internal import NIOPosix
internal import Transport

/// Asks whether a container accepts a connection.
enum TCPProber {
    static func run(host: String, port: Int, timeout: Duration) async -> ProbeOutcome {
        let limit = TimeAmount.nanoseconds(timeout / .nanoseconds(1) > 9e18 ? .max : Int64(timeout / .nanoseconds(1)))
        do {
            let channel = try await ClientBootstrap(group: TransportLoops.shared)
                .connectTimeout(limit)
                .connect(toHost: host, port: port)
                .get()
            try? await channel.close()
            return .success
        } catch let error as ChannelError {
            if case .connectTimeout = error { return .timeout("dial tcp \(host.asURLHost):\(port): i/o timeout") }
            return .failure("dial tcp \(host.asURLHost):\(port): \(error)")
        } catch {
            return .failure("\(TransportError(.connectFailed, "connect to \(host.asURLHost):\(port)", cause: error))")
        }
    }
}
