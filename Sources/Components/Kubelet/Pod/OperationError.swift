/// A failure of an operation whose text goes into an event or a status.
struct OperationError: Error, Hashable, Sendable, CustomStringConvertible {
    /// The message shown to users.
    var description: String
    /// True if a volume cannot be attached because the node has as many as it can take.
    var isAttachmentLimit: Bool
    /// True if a block volume cannot be mapped, for which events have a reason of their own.
    var isMapping = false

    init(_ description: String, isAttachmentLimit: Bool = false) {
        self.description = description
        self.isAttachmentLimit = isAttachmentLimit
    }
}
