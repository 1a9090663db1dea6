/// A list, or one page of it.
package struct ObjectList<Object: Sendable>: Sendable {
    /// The objects, in the order of their keys.
    package var items: [Object]
    /// The list's resource version, from which a watch can continue.
    package var resourceVersion: String
    /// The `continue` token for the next page; empty on the last.
    package var continueToken: String
    /// The number of items on later pages, if the server reports it.
    package var remainingItemCount: Int64?

    /// Describes a list.
    package init(
        items: [Object],
        resourceVersion: String,
        continueToken: String = "",
        remainingItemCount: Int64? = nil
    ) {
        self.items = items
        self.resourceVersion = resourceVersion
        self.continueToken = continueToken
        self.remainingItemCount = remainingItemCount
    }

    /// Returns the list with its objects transformed, leaving out those for which `transform` returns nil.
    func compactMap<Other>(_ transform: (Object) -> Other?) -> ObjectList<Other> {
        ObjectList<Other>(
            items: self.items.compactMap(transform),
            resourceVersion: self.resourceVersion,
            continueToken: self.continueToken,
            remainingItemCount: self.remainingItemCount
        )
    }
}
