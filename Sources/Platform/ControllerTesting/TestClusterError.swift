/// A failure of ``InMemoryCluster`` or ``TestAPIServer`` itself, such as a wait that timed out.
public struct TestClusterError: Error, Hashable, CustomStringConvertible {
    /// The failure and its likely remedy.
    public let description: String

    init(_ description: String) { self.description = description }
}
