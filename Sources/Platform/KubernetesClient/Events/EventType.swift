/// An Event's `type`: `Normal` or `Warning`.
public enum EventType: String, Hashable, Sendable, CaseIterable {
    /// Things go as they should.
    case normal = "Normal"
    /// Something may need attention.
    case warning = "Warning"
}
