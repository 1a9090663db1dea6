/// The options of a watch, from its query.
struct WatchQuery: Sendable {
    /// The version after which changes are sent; nil or "0" starts from the current state.
    var resourceVersion: String?
    var allowsBookmarks: Bool
    /// The `sendInitialEvents` option: the current state is sent first, followed by a bookmark that marks its end.
    var sendsInitialEvents: Bool?
    var timeout: Duration
}
