extension MetaV1.StatusReason {
    /// The usual reason for an HTTP status; `internalError` if there is none.
    package init(httpStatus: Int) {
        let usual: [Self] = [
            .unset, .unauthorized, .forbidden, .notFound, .alreadyExists, .gone, .invalid, .timeout, .tooManyRequests,
            .badRequest, .methodNotAllowed, .notAcceptable, .requestEntityTooLarge, .unsupportedMediaType,
            .serviceUnavailable,
        ]
        self = usual.first { $0.httpStatus == httpStatus } ?? .internalError
    }

    /// The HTTP status that goes with the reason.
    package var httpStatus: Int {
        switch self {
        case .unauthorized: 401
        case .forbidden: 403
        case .notFound: 404
        case .alreadyExists, .conflict: 409
        case .gone, .expired: 410
        case .invalid: 422
        case .timeout: 504
        case .tooManyRequests: 429
        case .badRequest: 400
        case .methodNotAllowed: 405
        case .notAcceptable: 406
        case .requestEntityTooLarge: 413
        case .unsupportedMediaType: 415
        case .serviceUnavailable: 503
        default: 500
        }
    }
}
