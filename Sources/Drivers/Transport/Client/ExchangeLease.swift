/// Holds a client's exchange for as long as anybody can still use it, and cancels it after that.
final class ExchangeLease: Sendable {
    let exchange: Exchange
    /// The connection's pool, retained during the exchange so that a client may be released while a response is still
    /// arriving.
    private let pool: ClientPool

    init(_ exchange: Exchange, of pool: ClientPool) {
        self.exchange = exchange
        self.pool = pool
    }

    deinit {
        self.exchange.abandon(CancellationError())
    }
}
