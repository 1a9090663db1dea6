/// A read of a range, with all of etcd's options.
package struct RangeQuery: Hashable, Sendable {
    /// The field by which the result is sorted. The raw values are etcd's.
    package enum SortTarget: Int32, Sendable {
        case key = 0
        case version = 1
        case createRevision = 2
        case modRevision = 3
        case value = 4
    }

    /// The sort direction. The raw values are etcd's.
    package enum SortOrder: Int32, Sendable {
        case none = 0
        case ascending = 1
        case descending = 2
    }

    /// The keys to read.
    package var range: KeyRange
    /// The maximum number of keys; 0 means no limit.
    package var limit: Int64 = 0
    /// A byte limit on values, which ends the read as `limit` does. Not written to the log.
    package var bytesMax = Int.max
    /// True if the count includes the keys that the read did not reach. Not written to the log.
    package var countsAll = true
    /// The revision to read at; 0 means the newest.
    package var revision: Int64 = 0
    /// The field to sort by.
    package var sortTarget = SortTarget.key
    /// The sort direction.
    package var sortOrder = SortOrder.none
    /// True to omit the values.
    package var keysOnly = false
    /// True to return only the count.
    package var countOnly = false
    /// True for a serializable read, which is served locally and may be stale. Not written to the log.
    package var isSerializable = false
    /// Bounds on the keys' revisions, inclusive; 0 means none.
    package var minModRevision: Int64 = 0
    package var maxModRevision: Int64 = 0
    package var minCreateRevision: Int64 = 0
    package var maxCreateRevision: Int64 = 0

    /// A read of everything in the range.
    package init(_ range: KeyRange, limit: Int64 = 0, revision: Int64 = 0) {
        self.range = range
        self.limit = limit
        self.revision = revision
    }

    var hasFilter: Bool {
        self.minModRevision != 0 || self.maxModRevision != 0 || self.minCreateRevision != 0
            || self.maxCreateRevision != 0
    }

    /// The sorting that is needed. As in etcd, a target without an order sorts ascending; keys are already sorted.
    var effectiveOrder: SortOrder {
        switch (self.sortOrder, self.sortTarget) {
        case (.none, .key), (.ascending, .key): .none
        case (.none, _): .ascending
        case (let order, _): order
        }
    }

    func admits(_ value: KeyValue) -> Bool {
        (self.minModRevision == 0 || value.modRevision >= self.minModRevision)
            && (self.maxModRevision == 0 || value.modRevision <= self.maxModRevision)
            && (self.minCreateRevision == 0 || value.createRevision >= self.minCreateRevision)
            && (self.maxCreateRevision == 0 || value.createRevision <= self.maxCreateRevision)
    }
}
