/// The limits on what an image's documents may say. The guide's page of differences lists them.
enum ImageLimits {
    /// The size of a manifest, an index or a configuration; that which registries accept for a manifest.
    static let documentBytesMax = 4 << 20
    /// The number of layers that fit into the options of one overlay.
    static let layersMax = 256
    static let blobBytesMax: Int64 = 1 << 40
    /// The number of manifests in an index, and of images in an archive.
    static let manifestsMax = 4096
    /// The number of indexes that lead to a manifest.
    static let indexesMax = 4
    /// The number of tags of a manifest, and that of its digests.
    static let namesMax = 256
    /// The number of pulled manifests that are kept for one configuration.
    static let twinsMax = 8
    /// The length of an image's name, a media type, a part of a platform, a user or a signal.
    static let nameBytesMax = 1024
    /// `PATH_MAX`.
    static let pathBytesMax = 4096
    /// The number of variables, of the entrypoint's words, and of the command's.
    static let wordsMax = 4096
    /// The length of each of these: the kernel's `MAX_ARG_STRLEN`.
    static let wordBytesMax = 128 << 10
    static let volumesMax = 256

    /// Throws `corrupt` if there is too much of something.
    static func check(_ count: Int, atMost limit: Int, of what: @autoclosure () -> String) throws {
        guard count > limit else { return }
        throw RuntimeError(.corrupt, "\(count) \(what()), and at most \(limit) are supported")
    }

    /// Throws `corrupt` if a text is too long, or has a control character. Such texts reach logs and CRI messages, and
    /// one NUL makes a whole list of images unreadable there.
    static func check(line: String?, atMost limit: Int = Self.nameBytesMax, in field: String) throws {
        guard let line else { return }
        try Self.check(line.utf8.count, atMost: limit, of: "bytes in \(field)")
        guard line.utf8.allSatisfy({ $0 >= UInt8(ascii: " ") }) else {
            throw RuntimeError(.corrupt, "a control character in \(field)")
        }
    }

    /// Throws `corrupt` unless a list can be a process's arguments or environment.
    static func check(words: [String]?, in field: String) throws {
        guard let words else { return }
        try Self.check(words.count, atMost: Self.wordsMax, of: "entries in \(field)")
        for word in words {
            try Self.check(word.utf8.count, atMost: Self.wordBytesMax, of: "bytes in an entry of \(field)")
            guard !word.utf8.contains(0) else { throw RuntimeError(.corrupt, "a NUL in \(field)") }
        }
    }
}
