package import KubernetesAPI
package import KubernetesClient
package import Wire

/// An event to be recorded.
package struct EventNote: Hashable, Sendable {
    /// A message suffix that is known only once the write is done.
    package enum Suffix: Hashable, Sendable {
        case nothing
        /// The name of the object that was written.
        case name
        /// The write's error.
        case error
    }

    /// The event's involved object.
    package var object: CoreV1.ObjectReference
    /// The event type: `Normal` or `Warning`.
    package var type: EventType
    /// The event's machine-readable reason, a single word.
    package var reason: String
    /// The event's human-readable message.
    package var message: String
    /// The suffix appended to the message once it is known.
    package var suffix: Suffix

    /// Describes an event about an object.
    package init(
        object: some TypedMessage,
        type: EventType,
        reason: String,
        message: String,
        suffix: Suffix = .nothing
    ) {
        self.init(
            object: CoreV1.ObjectReference(to: object.underlying),
            type: type,
            reason: reason,
            message: message,
            suffix: suffix
        )
    }

    /// Describes an event about the referenced object.
    package init(
        object: CoreV1.ObjectReference,
        type: EventType,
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
}
