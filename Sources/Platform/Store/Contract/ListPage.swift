/// One page of `KeyValueStore.list`.
package struct ListPage: Hashable, Sendable {
    /// The total value size in bytes at which a page with a limit is cut off.
    package static let bytesMax = 256 * 1024

    /// The values, in key order.
    package var values: [StoredValue]
    /// The revision the page shows: pass it on to read the following pages of the same list.
    package var revision: Int64
    /// True if the range has more keys after this page.
    package var more: Bool

    /// A page that shows the range at `revision`.
    package init(values: [StoredValue], revision: Int64, more: Bool) {
        self.values = values
        self.revision = revision
        self.more = more
    }

    /// Returns the prefix of the values that fits into a page under `bytesMax`.
    package static func bounded(_ values: [StoredValue]) -> [StoredValue] {
        var bytes = 0
        let page = values.prefix { value in
            defer { bytes += value.value.count }
            return bytes < Self.bytesMax
        }
        return page.count == values.count ? values : Array(page)
    }
}
