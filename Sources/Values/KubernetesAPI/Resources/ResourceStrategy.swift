/// The rules that writes of a kind obey, beyond its validation.
package struct ResourceStrategy: Hashable, Sendable {
    /// An update of an absent object creates it.
    package var allowsCreateOnUpdate = false
    /// An update may leave out `metadata.resourceVersion`.
    package var allowsUnconditionalUpdate = true
    /// The initial `metadata.generation`; nil if the kind has none.
    package var initialGeneration: Int64?
    /// The paths whose change adds one to the generation; `*` is any field outside `metadata`.
    package var generationPaths: [String] = []
    /// The paths that a write keeps from the stored object, by subresource; "" is the main resource.
    package var resetPaths: [String: [String]] = [:]
    /// An object keeps the status that it is created with (nodes).
    package var keepsFirstStatus = false
    /// The fields cleared on create. An immutable `spec` can still be set that once.
    package var clearedPaths: [String] {
        (self.resetPaths[""] ?? []).filter { $0 != "spec" && !($0 == "status" && self.keepsFirstStatus) }
    }
    /// The propagation policy for a delete that specifies none; nil if propagation is not supported (events).
    package var defaultPropagation: MetaV1.DeletionPropagation? = .background
    /// True if deletion has a grace period (pods).
    package var isDeletedGracefully = false
}
