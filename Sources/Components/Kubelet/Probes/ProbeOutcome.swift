/// The result of one probe run.
enum ProbeOutcome: Hashable, Sendable {
    case success
    /// A success that the user should know about, because the probe tested less than it seems to.
    case warning(String)
    /// The container answered badly, or refused the connection.
    case failure(String)
    /// The container did not answer in time.
    case timeout(String)
    /// The probe itself could not be run, which says nothing about the container.
    case error(String)
}
