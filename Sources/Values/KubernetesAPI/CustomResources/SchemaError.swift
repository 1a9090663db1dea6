/// An error for a ``CustomResource`` from which no definition can be derived.
public struct SchemaError: Error, Hashable, Sendable, CustomStringConvertible {
    /// The path of the field: `spec.mode`.
    public let path: String
    /// The problem, and how to correct it.
    public let reason: String

    /// The path and the reason.
    public var description: String { self.path.isEmpty ? self.reason : "\(self.path): \(self.reason)" }
}
