/// A container to create and start.
struct StartRequest: Hashable, Sendable {
    var name: String
    var sandboxID: String
    var attempt: UInt32
    var restartCount: Int32
    /// The image references: the container's own under its name, and its image volumes' under their pseudo names.
    var images: [String: String]
    /// The IDs of containers of the same name that were created but never started, and must be removed first.
    var replacing: [String] = []

    /// The image reference to create the container from.
    var imageReference: String { self.images[self.name] ?? "" }
}
