internal import Store

/// The stored objects that one list shows.
struct ObjectPage: Sendable {
    var items: [StoredValue] = []
    var revision: Int64 = 0
    /// The `continue` token; nil on the last page.
    var token: ContinueToken?
    /// The `remainingItemCount`, if known.
    var remainingCount: Int64?
}
