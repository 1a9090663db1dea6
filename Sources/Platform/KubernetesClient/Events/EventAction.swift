/// The action of an event in the form of `events.k8s.io`, and the second object that it involves.
package struct EventAction: Hashable, Sendable {
    /// The event's `action`, such as `Binding`.
    package var name: String
    /// A second object that was involved.
    package var related: CoreV1.ObjectReference?

    /// Describes an action.
    package init(_ name: String, related: CoreV1.ObjectReference? = nil) {
        self.name = name
        self.related = related
    }
}
