/// An event to be recorded, which `kubectl describe` shows with its object.
///
/// Events are written in the background. Repeated ones are counted in one Event, and those that come too fast are
/// dropped.
public struct EventNote: Hashable, Sendable {
    /// A message suffix that is known only once the write is done.
    public enum Suffix: Hashable, Sendable {
        /// No suffix.
        case nothing
        /// The name of the object that was written.
        case name
        /// The write's error.
        case error
    }

    /// The event's involved object.
    public var object: CoreV1.ObjectReference
    /// The event type: `Normal` or `Warning`.
    public var type: EventType
    /// The event's machine-readable reason, a single word.
    public var reason: String
    /// The event's human-readable message.
    public var message: String
    /// The suffix appended to the message once it is known.
    public var suffix: Suffix

    /// Describes an event about an object.
    public init(
        object: some KubernetesObject,
        type: EventType = .normal,
        reason: String,
        message: String,
        suffix: Suffix = .nothing
    ) {
        self.init(
            object: CoreV1.ObjectReference(to: object),
            type: type,
            reason: reason,
            message: message,
            suffix: suffix
        )
    }

    /// Describes an event about the referenced object.
    public init(
        object: CoreV1.ObjectReference,
        type: EventType = .normal,
        reason: String,
        message: String,
        suffix: Suffix = .nothing
    ) {
        self.object = object
        self.type = type
        self.reason = reason
        self.message = message
        self.suffix = suffix
    }

    /// Returns the event with its suffix in its message.
    package func completed(name: String = "", error: (any Error)? = nil) -> EventNote {
        var event = self
        switch self.suffix {
        case .nothing: break
        case .name: event.message += name
        case .error: event.message += error.map { "\($0)" } ?? ""
        }
        event.suffix = .nothing
        return event
    }
}
