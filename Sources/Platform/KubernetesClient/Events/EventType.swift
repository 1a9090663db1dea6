/// An Event's `type`: `Normal` or `Warning`.
package enum EventType: String, Hashable, Sendable, CaseIterable {
    case normal = "Normal"
    case warning = "Warning"
}
