/// A request's claim on seats, which must be released when the request ends.
struct FlowTicket: Sendable {
    var id: UInt64
    var schemaUID: String
    var levelUID: String
}
