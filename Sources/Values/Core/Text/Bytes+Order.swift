internal import Glibc

extension [UInt8] {
    /// The order of the store's keys. This takes precedence over the standard library's method, which compares one byte
    /// at a time, although keys mostly have long prefixes in common.
    package func lexicographicallyPrecedes(_ other: [UInt8]) -> Bool {
        let order = memcmp(self, other, Swift.min(self.count, other.count))
        return order == 0 ? self.count < other.count : order < 0
    }
}
