/// The limit on the size of request bodies.
///
/// A body without `Content-Length` must be counted while it passes, for which HAProxy needs a Lua filter. A filter
/// doubles the cost of every request of its backend, so such requests go to a copy of the backend that has it.
enum BodyLimit {
    /// The map from the names of backends to those of their counting copies.
    static let mapFile = "counting.map"

    private static let isUnsizedStream = "{ fc_http_major 2 } !{ req.fhdr(content-length) -m found }"

    /// The rule of a frontend that chooses the copy.
    static let diversion =
        "http-request set-var(txn.route) var(txn.route),map_str(\(Self.mapFile)) "
        + "if { req.fhdr(transfer-encoding) -m found } || \(Self.isUnsizedStream) !METH_GET"

    /// The lines that only the copy has. HAProxy answers 400 when a filter fails.
    static let counting = [
        "filter lua.limit_body", "http-error status 400",
        "http-after-response set-status 413 if { var(txn.too_large) -m found }",
    ]

    /// Returns the `http-request` rules of both backends.
    static func rules(bytesMax: Int) -> [String] {
        let size = min(bytesMax, 1 << 60)
        return [
            // `req.hdr_val` has only 32 bits.
            "deny deny_status 413 if { req.fhdr(content-length) -m int gt \(size) }",
            "set-var(txn.body_max) int(\(size))",
            // In HTTP/2 no header field tells whether a GET has a body. One without does not wait.
            "wait-for-body time 10s at-least 1 if \(Self.isUnsizedStream) METH_GET",
            "return status 411 if \(Self.isUnsizedStream) METH_GET { req.body_size gt 0 }",
        ]
    }
}
