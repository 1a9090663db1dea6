/// A pointer from one part of an image to another (OCI image specification, descriptor).
package struct ImageDescriptor: Codable, Hashable, Sendable {
    package var mediaType: String?
    package var digest: ImageDigest
    package var size: Int64
    package var platform: ImagePlatform?
    package var annotations: [String: String]?
    /// Other places that have the content. They are never asked, since the image's author would choose them.
    package var urls: [String]?

    private static let nameAnnotation = "io.containerd.image.name"
    private static let referenceAnnotation = "org.opencontainers.image.ref.name"

    /// The descriptor without the annotations that do not name an image.
    var essentials: ImageDescriptor {
        var descriptor = self
        // It matters only whether there are any.
        descriptor.urls = self.urls?.isEmpty == false ? [""] : nil
        descriptor.annotations = self.annotations?.filter {
            $0.key == Self.nameAnnotation || $0.key == Self.referenceAnnotation
        }
        return descriptor
    }

    func checkLimits() throws {
        guard (0...ImageLimits.blobBytesMax).contains(self.size) else {
            throw RuntimeError(.corrupt, "the impossible size \(self.size) for \(self.digest)")
        }
        try ImageLimits.check(line: self.mediaType, in: "a media type")
        for part in [self.platform?.os, self.platform?.architecture, self.platform?.variant] {
            try ImageLimits.check(line: part, in: "a platform")
        }
        for key in [Self.nameAnnotation, Self.referenceAnnotation] {
            try ImageLimits.check(line: self.annotations?[key], in: key)
        }
    }

    /// Returns the name of an image in an OCI layout, by containerd's rules.
    /// - Parameters:
    ///   - given: the name for images that have none. If the layout has only a tag, the tag is added to this name.
    ///   - today: a date like `2026-01-31`, used to name an image that has only a tag if no name is given.
    func imageName(given: String?, today: String) -> String? {
        if let name = self.annotations?[Self.nameAnnotation], !name.isEmpty { return name }
        guard let name = self.annotations?[Self.referenceAnnotation], !name.isEmpty else { return given }
        guard !name.contains(where: { "/:@".contains($0) }) else { return name }
        guard let given else { return "import-\(today):\(name)" }
        let hasTag = given.split(separator: "/").last?.contains { ":@".contains($0) } ?? false
        return hasTag ? given : "\(given):\(name)"
    }
}
