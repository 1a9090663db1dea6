internal import Glibc
internal import NIOCore
internal import NIOPosix

extension TransportError {
    private static let proxyPrefix = "proxyconnect tcp: "

    /// An error on the way to a proxy or through it, which begins as Go's does. It has no cause, so that nobody blames
    /// the server behind the proxy.
    init(proxy problem: String) { self.init(.connectFailed, Self.proxyPrefix + problem) }

    /// A dial error in the wording of Go's clients, as found in Kubernetes' messages; nil for any other failure.
    var dialFailure: String? {
        if self.message.hasPrefix(Self.proxyPrefix) { return self.message }
        guard self.code == .connectFailed, let failure = self.cause as? NIOConnectionError else { return nil }
        guard let single = failure.connectionErrors.first else {
            return "dial tcp: lookup \(failure.host): no such host"
        }
        let address = single.target.ipAddress ?? failure.host
        let host = address.contains(":") ? "[\(address)]" : address
        let place = "dial tcp \(host):\(single.target.port ?? failure.port)"
        switch single.error {
        case let error as IOError: return "\(place): connect: \(Self.text(of: error.errnoCode))"
        case is ChannelError: return "\(place): i/o timeout"
        default: return "\(place): \(single.error)"
        }
    }

    private static func text(of errnoCode: CInt) -> String {
        switch errnoCode {
        // The C library words these two differently from Go.
        case EHOSTUNREACH: "no route to host"
        case ETIMEDOUT: "connection timed out"
        default: String(cString: strerror(errnoCode)).lowercased()
        }
    }
}
