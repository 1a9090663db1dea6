/// A runtime event for one container or sandbox, sent as it happens.
struct RuntimeEvent: Hashable, Sendable {
    /// A step in the life of a container or sandbox.
    enum Step: Hashable, Sendable { case created, started, stopped, deleted }

    /// The ID of the container or sandbox.
    var id: String
    var step: Step
}
