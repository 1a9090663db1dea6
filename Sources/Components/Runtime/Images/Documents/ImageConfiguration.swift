/// An image's configuration (OCI image specification, config), with the fields that a runtime uses.
package struct ImageConfiguration: ImageDocument {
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

    package static let kind = ImageDocumentKind.configuration

    package var config: Process?
    package var rootfs: RootFilesystem

    package var essentials: ImageConfiguration {
        var process = Process()
        process.user = self.config?.user
        return ImageConfiguration(config: process, rootfs: self.rootfs)
    }

    package func checkLimits() throws {
        try ImageLimits.check(self.rootfs.diffIDs.count, atMost: ImageLimits.layersMax, of: "layers")
        guard let process = self.config else { return }
        try ImageLimits.check(line: process.user, in: "User")
        try ImageLimits.check(line: process.stopSignal, in: "StopSignal")
        try ImageLimits.check(line: process.directory, atMost: ImageLimits.pathBytesMax, in: "WorkingDir")
        try ImageLimits.check(words: process.environment, in: "Env")
        try ImageLimits.check(words: process.entrypoint, in: "Entrypoint")
        try ImageLimits.check(words: process.command, in: "Cmd")
        let volumes = process.volumes ?? [:]
        try ImageLimits.check(volumes.count, atMost: ImageLimits.volumesMax, of: "volumes")
        for path in volumes.keys { try ImageLimits.check(line: path, atMost: ImageLimits.pathBytesMax, in: "Volumes") }
    }
}
