/// An image the runtime has, as it answers to a pull or an inspection.
struct PulledImage: Hashable, Sendable {
    /// The image reference that containers are created from.
    var reference: String
    var sizeBytes: UInt64 = 0
    /// The duration of the pull; zero if the image was already present.
    var duration = Duration.zero
}
