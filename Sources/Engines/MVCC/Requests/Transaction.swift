/// An etcd transaction: runs `success` if all comparisons hold and `failure` otherwise, atomically at one revision.
package struct Transaction: Hashable, Sendable {
    /// The conditions.
    package var comparisons: [Comparison]
    /// The operations to run if all comparisons hold.
    package var success: [Operation]
    /// The operations to run if a comparison fails.
    package var failure: [Operation]

    /// A transaction.
    package init(comparisons: [Comparison] = [], success: [Operation] = [], failure: [Operation] = []) {
        self.comparisons = comparisons
        self.success = success
        self.failure = failure
    }

    /// True if neither branch writes, so that the transaction can bypass the log.
    package var isReadOnly: Bool {
        (self.success + self.failure).allSatisfy { operation in
            switch operation {
            case .range: true
            case .put, .delete: false
            case .transaction(let nested): nested.isReadOnly
            }
        }
    }
}
