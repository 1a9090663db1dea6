internal import RPC

extension StoreError {
    /// Maps a server's gRPC status: by its message if that is one of etcd's, or else by its code.
    init(_ status: GRPCStatus) {
        self.init(Self.code(status), status.message, cause: status)
    }

    /// True if a retry on another endpoint may succeed.
    var isWorthAnotherServer: Bool {
        self.code == .unavailable || self.code == .connection
    }

    /// True if the server certainly did not process the request.
    var wasNotSent: Bool {
        (self.cause as? GRPCStatus)?.wasNotSent == true
    }

    /// True if another process has answered with this error.
    var isRemote: Bool { self.cause is GRPCStatus }

    private static func code(_ status: GRPCStatus) -> Code {
        switch status.message {
        case EtcdText.compacted: .compacted
        case EtcdText.futureRevision: .futureRevision
        case EtcdText.leaseNotFound: .leaseNotFound
        case EtcdText.leaseExists: .leaseExists
        case EtcdText.leaseTooLong: .leaseTooLong
        case EtcdText.keyNotFound: .keyNotFound
        case EtcdText.requestTooLarge: .requestTooLarge
        case EtcdText.tooManyOperations: .tooManyOperations
        case EtcdText.tooManyRequests: .tooManyRequests
        case EtcdText.noSpace: .noSpace
        case EtcdText.tooManyLearners: .tooManyLearners
        case EtcdText.memberExists: .memberExists
        default: Self.code(status.code)
        }
    }

    private static func code(_ code: GRPCCode) -> Code {
        switch code {
        case .invalidArgument: .invalidRequest
        case .outOfRange: .futureRevision
        case .resourceExhausted: .tooManyRequests
        case .unavailable, .deadlineExceeded, .failedPrecondition, .aborted: .unavailable
        case .dataLoss: .corrupt
        case .permissionDenied: .permissionDenied
        case .unauthenticated: .unauthenticated
        case .ok, .cancelled, .unknown, .notFound, .alreadyExists, .unimplemented, .internal:
            .connection
        }
    }
}
