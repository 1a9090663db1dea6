internal import RPC

/// A call to the runtime that failed.
struct CRIError: Error, Sendable, CustomStringConvertible {
    /// The gRPC status code; nil if there is none to show.
    var code: GRPCCode?
    /// The runtime's error message, or a description of its problem.
    var message: String

    init(_ error: any Error) {
        switch error {
        case let status as GRPCStatus:
            self.code = status.code
            self.message = status.message
        case is CancellationError:
            self.code = .cancelled
            self.message = "call cancelled"
        default:
            self.code = .unavailable
            self.message = String(describing: error)
        }
    }

    /// Creates an error without a code, as for a response that lacks a required field.
    init(message: String) {
        self.code = nil
        self.message = message
    }

    /// The error as kubelet events show it.
    var description: String {
        self.code.map { "rpc error: code = \($0.name) desc = \(self.message)" } ?? self.message
    }

    /// The runtime does not know the container, sandbox or image.
    var isNotFound: Bool { self.code == .notFound }

    /// The call may have taken effect, or may still do so.
    var isUncertain: Bool {
        [.cancelled, .deadlineExceeded, .unavailable, .resourceExhausted, .aborted].contains(self.code)
    }

    /// The runtime is too old for the call.
    var isUnimplemented: Bool { self.code == .unimplemented }
}
