internal import NIOCore

/// The timeout for a peer that reads nothing, counted in ticks: none occur while this process is stopped or starved, so
/// no peer is blamed for that.
enum StallTimeout {
    /// So many ticks are no reason to give up; the next one is.
    static let ticks = 4

    /// The tick length for a timeout, which may thus be exceeded by one tick.
    static func tick(for timeout: Duration) -> TimeAmount { TimeAmount(timeout / Self.ticks) }
}
