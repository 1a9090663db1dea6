internal import Linux
internal import NIOCore

extension TransportError {
    /// The error for a failure to listen, with a message that names the cause.
    static func listening(at endpoint: HTTPEndpoint, _ error: any Error) -> TransportError {
        guard case .tcp(let host, let port) = endpoint, let failure = error as? IOError else {
            return TransportError(.bindFailed, "listen at \(endpoint): \(error)", cause: error)
        }
        let problem = PortCheck.Problem(errno: failure.errnoCode, .tcp, host: host, port: port)
        return TransportError(.bindFailed, problem.description, cause: failure)
    }
}
