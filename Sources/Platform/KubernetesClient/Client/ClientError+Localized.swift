public import FoundationEssentials

extension ClientError: LocalizedError {
    /// The same text as ``description``.
    public var errorDescription: String? { self.description }
}

extension StatusError: LocalizedError {
    /// The same text as `description`.
    public var errorDescription: String? { self.description }
}

extension ObjectCodingError: LocalizedError {
    /// The same text as `description`.
    public var errorDescription: String? { self.description }
}
