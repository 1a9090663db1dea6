internal import Core
internal import KubernetesAPI

/// The timeout of a request.
enum RequestDeadline {
    /// The client's `timeout` parameter, capped at the server's limit; the limit if it is absent.
    static func duration(of request: ServerRequest, limit: Duration) throws -> Duration {
        guard let text = request.query["timeout"] else { return limit }
        guard let nanoseconds = DurationText.decode(text) else {
            throw StatusError.badRequest(
                "invalid timeout specified in the request URL - time: invalid duration \(GoSyntax.quoted(text))"
            )
        }
        let wanted = Duration.nanoseconds(nanoseconds)
        return wanted > .zero && wanted < limit ? wanted : limit
    }
}
