/// A list, or one page of it.
public struct ObjectList<Object: Sendable>: Sendable {
    /// The objects, in the order of their keys.
    public var items: [Object]
    /// The list's resource version, from which a watch can continue.
    public var resourceVersion: String
    /// The `continue` token for the next page; empty on the last.
    public var continueToken: String
    /// The number of items on later pages, if the server reports it.
    public var remainingItemCount: Int64?
    /// The metadata and the flaw of each object that is not among the items, because it does not fit their type.
    public var undecodable: [ObjectCodingError] = []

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

    /// Returns the list with its objects transformed, in time slices.
    func map<Other>(_ transform: (Object) throws(ObjectCodingError) -> Other) async throws -> ObjectList<Other> {
        var list = ObjectList<Other>(
            items: [],
            resourceVersion: self.resourceVersion,
            continueToken: self.continueToken,
            remainingItemCount: self.remainingItemCount
        )
        list.items.reserveCapacity(self.items.count)
        var slice = TimeSlice()
        for item in self.items {
            do { list.items.append(try transform(item)) } catch { list.undecodable.append(error) }
            try await slice.yieldIfUsedUp()
        }
        return list
    }
}
