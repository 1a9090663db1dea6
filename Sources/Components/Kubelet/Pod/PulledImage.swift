/// An image the runtime has, as it answers to a pull or an inspection.
struct PulledImage: Hashable, Sendable {
    /// The image reference that containers are created from.
    var reference: String
    var sizeBytes: UInt64
    /// The duration of the pull; zero if the image was already present.
    var duration: Duration

    init(reference: String, sizeBytes: UInt64 = 0, duration: Duration = .zero) {
        self.reference = reference
        self.sizeBytes = sizeBytes
        self.duration = duration
    }
}
