/// The error for a request rejected because the server is overloaded; the client may retry in a second.
struct FlowRefused: Error {
    /// The request's ticket; nil if the overall request limit, not a FlowSchema, caused the rejection.
    var ticket: FlowTicket?
}
