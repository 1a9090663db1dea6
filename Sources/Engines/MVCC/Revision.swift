/// The MVCC revision of a change: `main` counts transactions, `sub` the changes within one.
package struct Revision: Comparable, Hashable, Sendable {
    /// The highest revision at which a store may begin. It leaves more room than any store can use up.
    package static let startMax = Int64.max / 2

    /// The store's revision after the transaction.
    package var main: Int64
    /// The position of the change within the transaction, from 0.
    package var sub: Int32

    /// The change number `sub` of transaction `main`.
    package init(main: Int64, sub: Int32 = 0) {
        self.main = main
        self.sub = sub
    }

    package static func < (left: Revision, right: Revision) -> Bool {
        (left.main, left.sub) < (right.main, right.sub)
    }
}
