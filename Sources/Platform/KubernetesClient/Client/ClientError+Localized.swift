public import FoundationEssentials

extension ClientError: LocalizedError {
    /// The same text as ``description``.
    public var errorDescription: String? { self.description }
}
