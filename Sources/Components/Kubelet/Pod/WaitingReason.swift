/// The `reason` and `message` of a container's waiting state.
struct WaitingReason: Hashable, Sendable {
    var reason: String
    var message: String

    init(_ reason: String, _ message: String = "") {
        self.reason = reason
        self.message = message
    }
}
