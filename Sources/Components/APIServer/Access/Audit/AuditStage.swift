/// The audit stage: the point in request handling at which an event is logged.
enum AuditStage: String, Sendable, CaseIterable {
    case requestReceived = "RequestReceived"
    case responseStarted = "ResponseStarted"
    case responseComplete = "ResponseComplete"
    /// No handler of this server panics; policies may name the stage all the same.
    case panic = "Panic"
}
