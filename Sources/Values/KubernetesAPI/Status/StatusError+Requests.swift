/// Failures that concern the request as such.
extension StatusError {
    /// 400 Bad Request: the request is malformed.
    package static func badRequest(_ message: String) -> StatusError { StatusError(.badRequest, message) }

    /// 401 Unauthorized: the caller is not authenticated.
    package static func unauthorized(_ message: String = "Unauthorized") -> StatusError {
        StatusError(.unauthorized, message)
    }

    /// 410 Expired: the requested history has been compacted, so the client must list again.
    package static func expired(_ message: String) -> StatusError { StatusError(.expired, message) }

    /// 410 Gone: the requested content is no longer served.
    package static func gone(_ message: String) -> StatusError { StatusError(.gone, message) }

    /// No resource is served at the path.
    package static let unknownPath = StatusError(
        .notFound,
        "the server could not find the requested resource",
        details: MetaV1.StatusDetails()
    )

    /// The resource has no such verb.
    package static let methodNotAllowed = StatusError(
        .methodNotAllowed,
        "the server does not allow this method on the requested resource",
        details: MetaV1.StatusDetails()
    )

    /// 413 Request Entity Too Large: the request exceeds a size limit.
    package static func requestEntityTooLarge(_ cause: String) -> StatusError {
        StatusError(.requestEntityTooLarge, "Request entity too large: \(cause)")
    }

    /// - Parameter limitBytes: the maximum size of a request body.
    package static func bodyTooLarge(limitBytes: Int) -> StatusError {
        Self.requestEntityTooLarge("limit is \(limitBytes)")
    }

    /// 415 Unsupported Media Type: the server cannot read the format of the body.
    package static func unsupportedMediaType(accepted: [String]) -> StatusError {
        let list = accepted.joined(separator: ", ")
        let message = "the body of the request was in an unknown format - accepted media types include: \(list)"
        return StatusError(.unsupportedMediaType, message)
    }

    /// 406 Not Acceptable: the server supports none of the requested media types.
    package static func notAcceptable(accepted: [String]) -> StatusError {
        let list = accepted.joined(separator: ", ")
        return StatusError(.notAcceptable, "only the following media types are accepted: \(list)")
    }

    /// 406 Not Acceptable: the requested object is not available in the requested form.
    package static func notAcceptable(form: String, of object: String, _ type: String) -> StatusError {
        StatusError(.notAcceptable, "you requested \(form), but the requested object is \(object) (\(type))")
    }

    /// 415 Unsupported Media Type: the resource does not support this patch type.
    package static let unsupportedPatch = StatusError(
        .unsupportedMediaType,
        "415: Unsupported Media Type",
        details: MetaV1.StatusDetails()
    )

    /// 406 Not Acceptable: the path has no representation in the requested media types.
    package static func notAcceptable(available: [String]) -> StatusError {
        let list = available.joined(separator: ", ")
        let message = "406: Not Acceptable\n\nAvailable representations: \(list)"
        return StatusError(.notAcceptable, message, details: MetaV1.StatusDetails())
    }

    /// The request took too long.
    package static func timeout(_ message: String, retryAfterSeconds: Int32 = 0) -> StatusError {
        let details = MetaV1.StatusDetails { $0.retryAfterSeconds = retryAfterSeconds }
        return StatusError(.timeout, "Timeout: \(message)", details: details)
    }

    /// 429 Too Many Requests: the server is overloaded.
    package static func tooManyRequests(_ message: String, retryAfterSeconds: Int32) -> StatusError {
        let details = MetaV1.StatusDetails { $0.retryAfterSeconds = retryAfterSeconds }
        return StatusError(.tooManyRequests, message, details: details)
    }

    /// The server cannot answer now.
    package static func serviceUnavailable(_ message: String) -> StatusError {
        StatusError(.serviceUnavailable, message)
    }

    /// The server has failed.
    package static func internalError(_ cause: String) -> StatusError {
        let details = MetaV1.StatusDetails { details in
            details.causes = [MetaV1.StatusCause { $0.message = cause }]
        }
        return StatusError(.internalError, "Internal error occurred: \(cause)", details: details)
    }
}
