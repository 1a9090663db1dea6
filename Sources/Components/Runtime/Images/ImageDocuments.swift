/// A pointer from one part of an image to another (OCI image specification, descriptor).
package struct ImageDescriptor: Codable, Hashable, Sendable {
    package var mediaType: String?
    package var digest: ImageDigest
    package var size: Int64
    package var platform: ImagePlatform?
    package var annotations: [String: String]?

    /// Returns the name of an image in an OCI layout, by containerd's rules.
    /// - Parameters:
    ///   - given: the name for images that have none. If the layout has only a tag, the tag is added to this name.
    ///   - today: a date like `2026-01-31`, used to name an image that has only a tag if no name is given.
    func imageName(given: String?, today: String) -> String? {
        if let name = self.annotations?["io.containerd.image.name"], !name.isEmpty { return name }
        guard let name = self.annotations?["org.opencontainers.image.ref.name"], !name.isEmpty else { return given }
        guard !name.contains(where: { "/:@".contains($0) }) else { return name }
        guard let given else { return "import-\(today):\(name)" }
        let hasTag = given.split(separator: "/").last?.contains { ":@".contains($0) } ?? false
        return hasTag ? given : "\(given):\(name)"
    }
}

/// The OCI platform of an image variant.
package struct ImagePlatform: Codable, Hashable, Sendable, CustomStringConvertible {
    package var architecture: String
    package var os: String
    package var variant: String?

    /// True if an image for this platform runs on `machine`. Attestations have the platform `unknown/unknown`.
    func runs(on machine: ImagePlatform) -> Bool {
        self.os == machine.os && self.architecture == machine.architecture
    }

    /// As in `linux/arm64/v8`.
    package var description: String {
        [self.os, self.architecture, self.variant].compactMap { $0 }.joined(separator: "/")
    }

    /// The platform that this program was built for.
    package static var current: ImagePlatform {
        #if arch(arm64)
            ImagePlatform(architecture: "arm64", os: "linux", variant: "v8")
        #else
            ImagePlatform(architecture: "amd64", os: "linux")
        #endif
    }
}

/// A manifest or an index, as OCI and Docker write them: an index has `manifests`, a manifest has `config` and
/// `layers`.
package struct ImageManifest: Codable, Sendable {
    package var schemaVersion: Int
    package var mediaType: String?
    package var manifests: [ImageDescriptor]?
    package var config: ImageDescriptor?
    package var layers: [ImageDescriptor]?

    /// The variant to use on this machine.
    package func variant(for platform: ImagePlatform) -> ImageDescriptor? {
        let candidates = (self.manifests ?? []).filter { $0.platform?.runs(on: platform) ?? false }
        if let exact = candidates.first(where: { $0.platform?.variant == platform.variant }) { return exact }
        if let first = candidates.first { return first }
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
        let list = offered.isEmpty ? "none" : offered.joined(separator: ", ")
        throw RuntimeError(
            .notFound,
            "\(subject): not found for \(ImagePlatform.current); available platforms: \(list)"
        )
    }
}

/// An image's configuration (OCI image specification, config), with the fields that a runtime uses.
package struct ImageConfiguration: Codable, Sendable {
    package struct Process: Codable, Sendable {
        package var user: String?
        package var environment: [String]?
        package var entrypoint: [String]?
        package var command: [String]?
        package var directory: String?
        package var stopSignal: String?
        package var volumes: [String: [String: String]]?

        package init() {}

        enum CodingKeys: String, CodingKey {
            case user = "User"
            case environment = "Env"
            case entrypoint = "Entrypoint"
            case command = "Cmd"
            case directory = "WorkingDir"
            case stopSignal = "StopSignal"
            case volumes = "Volumes"
        }
    }

    package struct RootFilesystem: Codable, Sendable {
        /// The digests of the layers before compression, lowest first.
        package var diffIDs: [ImageDigest]

        enum CodingKeys: String, CodingKey {
            case diffIDs = "diff_ids"
        }
    }

    package var architecture: String?
    package var os: String?
    package var config: Process?
    package var rootfs: RootFilesystem
}
