/// The `manifest.json` of a `docker save` archive: a list of images.
struct DockerArchiveManifest: ImageDocument {
    struct Entry: Codable {
        /// The paths of the configuration and of the layers in the archive.
        var config: String
        var layers: [String]
        var tags: [String]?

        enum CodingKeys: String, CodingKey {
            case config = "Config"
            case layers = "Layers"
            case tags = "RepoTags"
        }
    }

    static let kind = ImageDocumentKind.dockerArchive

    let entries: [Entry]

    init(from decoder: any Decoder) throws { self.entries = try [Entry](from: decoder) }

    func encode(to encoder: any Encoder) throws { try self.entries.encode(to: encoder) }

    var essentials: Self { self }

    func checkLimits() throws {
        try ImageLimits.check(self.entries.count, atMost: ImageLimits.manifestsMax, of: "images")
        for entry in self.entries {
            try ImageLimits.check(entry.layers.count, atMost: ImageLimits.layersMax, of: "layers")
            try ImageLimits.check(entry.tags?.count ?? 0, atMost: ImageLimits.namesMax, of: "tags")
            for path in [entry.config] + entry.layers {
                try ImageLimits.check(line: path, atMost: ImageLimits.pathBytesMax, in: "a path")
            }
            for tag in entry.tags ?? [] { try ImageLimits.check(line: tag, in: "a tag") }
        }
    }
}
