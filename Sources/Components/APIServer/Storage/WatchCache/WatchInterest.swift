/// The filter that a change must match to wake a watcher. Thousands of watchers of a few objects each thus cost nothing
/// while other objects change.
enum WatchInterest: Hashable, Sendable {
    case everything
    /// The objects whose keys have this prefix: those of one namespace.
    case keys(prefix: [UInt8])
    /// One object.
    case key([UInt8])
    /// Objects that have, or had, this value in a field.
    case field(SelectedField, value: String)
    /// Objects that have, or had, this label. The prefix is that of their namespace, or nil for all namespaces.
    case label(String, value: String, prefix: [UInt8]?)
}
