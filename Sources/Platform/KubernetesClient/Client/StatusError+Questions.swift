/// Predicates with which callers classify an API error.
extension StatusError {
    /// The object does not exist.
    public var isNotFound: Bool { self.reason == .notFound }
    /// The object has changed since it was read; read it again.
    public var isConflict: Bool { self.reason == .conflict }
    /// An object of that name exists.
    public var isAlreadyExists: Bool { self.reason == .alreadyExists }
    /// The revision asked for is gone from the server's history: list again.
    public var isExpired: Bool { self.reason == .expired || self.reason == .gone || self.status.code == 410 }
    /// The object failed validation, so a retry is pointless.
    public var isInvalid: Bool { self.reason == .invalid }
    /// The caller may not do this.
    public var isForbidden: Bool { self.reason == .forbidden }
    /// The server is too busy or not ready, so a later retry may succeed.
    public var isRetriable: Bool {
        switch self.reason {
        case .tooManyRequests, .serviceUnavailable, .serverTimeout, .timeout, .internalError: true
        default: false
        }
    }
    /// The namespace is being deleted, so that nothing new can be made in it.
    package var isNamespaceTerminating: Bool {
        self.isForbidden && self.status.details?.causes.contains { $0.reason == .namespaceTerminating } ?? false
    }

    /// True if the object with the write's UID is gone, even if another one has its name now. An update reports that as
    /// a failed precondition, a patch as a validation error.
    package var isOfFormerObject: Bool {
        // The first word of this message is in lower case for a CRD.
        if self.isConflict { return self.status.message.contains("failed: UID in precondition") }
        return self.reason == .invalid && self.status.details?.causes.contains { $0.field == "metadata.uid" } == true
    }
}
