/// A runtime event for one container or sandbox, sent as it happens.
struct RuntimeEvent: Hashable, Sendable {
    /// The steps of its life.
    enum Step: Hashable, Sendable { case created, started, stopped, deleted }

    /// The container's or sandbox's.
    var id: String
    var step: Step
}
