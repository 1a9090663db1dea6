/// The result of a `RangeQuery`.
package struct RangeResult: Hashable, Sendable {
    /// The keys found, sorted as asked.
    package var values: [KeyValue] = []
    /// The number of keys in the range, regardless of limit and filters.
    package var count: Int64 = 0
    /// True if the limit truncated the result.
    package var more = false
    /// The newest revision when it was read.
    package var revision: Int64

    /// An empty result.
    package init(revision: Int64) {
        self.revision = revision
    }
}
