/// A deletion of all keys in a range.
package struct DeleteOperation: Hashable, Sendable {
    /// The keys to delete.
    package var range: KeyRange
    /// True to return the previous key-values (`prev_kv`).
    package var wantsPrevious: Bool

    /// A deletion of what is in the range.
    package init(_ range: KeyRange, wantsPrevious: Bool = false) {
        self.range = range
        self.wantsPrevious = wantsPrevious
    }
}
