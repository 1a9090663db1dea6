extension Duration {
    /// Returns a client-supplied number of seconds, clamped to between 0 and about thirty years, so that later sums and
    /// unit conversions cannot overflow.
    package static func wished(seconds: Int64) -> Duration { .seconds(min(max(0, seconds), 1_000_000_000)) }
}
