/// The server topology and TLS mode with which a row is measured.
enum StoreSetup: Hashable, Sendable, CaseIterable {
    /// One server in plaintext.
    case single
    /// One server with mutual TLS.
    case secure
    /// Three members in plaintext, the clients spread over them.
    case members
}
