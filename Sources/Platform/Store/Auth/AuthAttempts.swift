/// The retry budget for a request refused for a stale auth revision. Each retry means that another change came first: a
/// client that makes many in a row is answered before the requests they overtook.
struct AuthAttempts: Sendable {
    private var left = 100

    /// Throws the refusal unless it is one of that kind and another attempt is left.
    mutating func retry(after refusal: StoreError) throws(StoreError) {
        guard refusal.code == .authChanged, self.left > 1 else { throw refusal }
        self.left -= 1
    }
}
