/// A manifest or an index, as OCI and Docker write them: an index has `manifests`, a manifest has `config` and
/// `layers`.
package struct ImageManifest: ImageDocument {
    package static let kind = ImageDocumentKind.manifest

    package var schemaVersion: Int
    package var mediaType: String?
    package var manifests: [ImageDescriptor]?
    package var config: ImageDescriptor?
    package var layers: [ImageDescriptor]?

    package var essentials: ImageManifest {
        var manifest = self
        manifest.manifests = self.manifests?.map(\.essentials)
        manifest.config = self.config?.essentials
        manifest.layers = self.layers?.map(\.essentials)
        return manifest
    }

    package func checkLimits() throws {
        let manifests = self.manifests ?? []
        let layers = self.layers ?? []
        // Other programs could take the same digest for another image.
        guard manifests.isEmpty || self.config == nil && layers.isEmpty else {
            throw RuntimeError(.corrupt, "the fields of both an index and a manifest")
        }
        try ImageLimits.check(manifests.count, atMost: ImageLimits.manifestsMax, of: "manifests")
        try ImageLimits.check(layers.count, atMost: ImageLimits.layersMax, of: "layers")
        try ImageLimits.check(line: self.mediaType, in: "its media type")
        for descriptor in manifests + layers { try descriptor.checkLimits() }
        try self.config?.checkLimits()
        let configBytes = Int(self.config?.size ?? 0)
        try ImageLimits.check(configBytes, atMost: ImageLimits.documentBytesMax, of: "bytes of configuration")
    }

    /// The variant to use on this machine.
    package func variant(for platform: ImagePlatform) -> ImageDescriptor? {
        let candidates = (self.manifests ?? []).compactMap { descriptor in
            descriptor.platform?.rank(on: platform).map { (descriptor: descriptor, rank: $0) }
        }
        if let best = candidates.min(by: { $0.rank < $1.rank }) { return best.descriptor }
        // A layout of one image often says nothing about its platform.
        let silent = (self.manifests ?? []).filter { $0.platform == nil }
        return silent.count == 1 ? silent.first : nil
    }

    /// Throws if the manifest is that of something which cannot be run, such as a Helm chart or a signature.
    func checkIsImage(_ subject: String) throws {
        if self.schemaVersion == 1 {
            let text = "the manifest has Docker's obsolete schema 1; push the image again with a current tool"
            throw RuntimeError(.failedPrecondition, "\(subject): \(text)")
        }
        let images = ["application/vnd.oci.image.config.", "application/vnd.docker.container.image."]
        guard let type = self.config?.mediaType, type.hasPrefix("application/vnd."),
            !images.contains(where: { type.hasPrefix($0) })
        else { return }
        throw RuntimeError(.failedPrecondition, "\(subject): not a container image, but \(type.prefix(128))")
    }

    /// Returns the variant for this machine, or throws an error that lists the available platforms.
    func variantForThisMachine(of subject: String) throws -> ImageDescriptor {
        if let variant = self.variant(for: .current) { return variant }
        // Attestations are listed as variants, but belong to no platform.
        let offered = (self.manifests ?? []).compactMap(\.platform).filter { $0.os != "unknown" }.map(\.description)
        let list = offered.isEmpty ? "none" : offered.prefix(32).joined(separator: ", ")
        throw RuntimeError(
            .notFound,
            "\(subject): not found for \(ImagePlatform.current); available platforms: \(list)"
        )
    }
}
