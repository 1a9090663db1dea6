extension Duration {
    /// So many seconds as a client may wish for: none below zero, and thirty years at most, which no sum and no unit
    /// here is too small for.
    package static func wished(seconds: Int64) -> Duration { .seconds(min(max(0, seconds), 1_000_000_000)) }
}
