/// A write of one key.
package struct PutOperation: Hashable, Sendable {
    /// The key.
    package var key: [UInt8]
    /// The new value.
    package var value: [UInt8]
    /// The lease to attach it to, or 0.
    package var lease: Int64
    /// True to return the previous key-value (`prev_kv`).
    package var wantsPrevious = false
    /// True to keep the value and change only the lease (`ignore_value`).
    package var ignoresValue = false
    /// True to keep the lease and change only the value (`ignore_lease`).
    package var ignoresLease = false

    /// A plain write.
    package init(key: [UInt8], value: [UInt8], lease: Int64 = 0, wantsPrevious: Bool = false) {
        self.key = key
        self.value = value
        self.lease = lease
        self.wantsPrevious = wantsPrevious
    }
}
