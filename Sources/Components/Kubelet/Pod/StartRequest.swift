/// A container to create and start.
struct StartRequest: Hashable, Sendable {
    var name: String
    var sandboxID: String
    var attempt: UInt32
    var restartCount: Int32
    /// The references of its image, by its own name, and of those that its volumes show, by theirs.
    var images: [String: String]
    /// Containers of the same name that were created and never started, in the way of this one.
    var replacing: [String]

    /// The image reference to create the container from.
    var imageReference: String { self.images[self.name] ?? "" }

    init(
        name: String,
        sandboxID: String,
        attempt: UInt32,
        restartCount: Int32,
        images: [String: String],
        replacing: [String] = []
    ) {
        self.name = name
        self.sandboxID = sandboxID
        self.attempt = attempt
        self.restartCount = restartCount
        self.images = images
        self.replacing = replacing
    }
}
