package import RPC

/// An error from a container runtime operation.
package struct RuntimeError: Error, Sendable, CustomStringConvertible {
    /// The kind of failure; each maps to one gRPC status code.
    package enum Code: String, Sendable, CaseIterable {
        case invalidArgument, notFound, alreadyExists, failedPrecondition, unimplemented, unavailable, deadlineExceeded
        /// A concurrent change removed something that the operation relied on. It can be retried.
        case aborted
        /// A disk is full.
        case exhausted
        case corrupt, `internal`
    }

    package var code: Code
    /// The failed operation and its target, in lower case.
    package var message: String
    /// The underlying error.
    package var cause: (any Error)?

    package init(_ code: Code, _ message: String, cause: (any Error)? = nil) {
        self.code = code
        self.message = message
        self.cause = cause
    }

    package var description: String {
        guard let cause = self.cause else { return self.message }
        return "\(self.message): \(cause)"
    }
}

extension RuntimeError: GRPCStatusConvertible {
    /// The gRPC status that the CRI client gets.
    package var grpcStatus: GRPCStatus {
        let code: GRPCCode =
            switch self.code {
            case .invalidArgument: .invalidArgument
            case .notFound: .notFound
            case .alreadyExists: .alreadyExists
            case .failedPrecondition: .failedPrecondition
            case .unimplemented: .unimplemented
            case .unavailable: .unavailable
            case .deadlineExceeded: .deadlineExceeded
            case .aborted: .aborted
            case .exhausted: .resourceExhausted
            case .corrupt: .dataLoss
            case .internal: .unknown
            }
        return GRPCStatus(code, self.description)
    }
}
