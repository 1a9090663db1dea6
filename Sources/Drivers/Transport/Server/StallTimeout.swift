internal import NIOCore

/// The timeout for a peer that reads nothing, counted in ticks: none occur while this process is stopped or starved, so
/// no peer is blamed for that.
enum StallTimeout {
    /// The number of idle ticks that are tolerated; the next one is a timeout.
    static let ticks = 4

    /// The tick length for a timeout, which may thus be exceeded by one tick.
    static func tick(for timeout: Duration) -> TimeAmount { TimeAmount(timeout / Self.ticks) }
}
