/// The result of `KeyValueStore.delete`.
package enum DeleteOutcome: Hashable, Sendable {
    /// The key was deleted at this revision. `previous` is its last state, without a value if that was damaged.
    case deleted(previous: StoredValue, revision: Int64)
    /// The key's mod revision was another than expected; nothing was deleted.
    case conflict(current: StoredValue, revision: Int64)
    /// There was no such key when the store stood at this revision.
    case absent(revision: Int64)
}
