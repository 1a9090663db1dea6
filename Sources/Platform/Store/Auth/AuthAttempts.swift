/// The retry budget for a request that was refused for a stale auth revision. Each retry means that another auth change
/// came first. A client that makes many changes in a row is answered before the requests that they overtook.
struct AuthAttempts: Sendable {
    private var left = 100

    /// Uses up one attempt. Rethrows the error if it is not `.authChanged` or no attempt is left.
    mutating func retry(after error: StoreError) throws(StoreError) {
        guard error.code == .authChanged, self.left > 1 else { throw error }
        self.left -= 1
    }
}
