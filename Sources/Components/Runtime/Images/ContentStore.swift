internal import Linux

/// Stores blobs by digest. A blob appears atomically: it is written elsewhere, verified, and renamed into place.
struct ContentStore: Sendable {
    let paths: ImagePaths

    func contains(_ digest: ImageDigest) -> Bool { Files.exists(self.paths.blob(digest)) }

    /// Opens a blob; throws `notFound` if it is missing.
    func open(_ digest: ImageDigest) throws -> Descriptor {
        do throws(SyscallError) {
            return try Descriptor(path: self.paths.blob(digest), .readOnly)
        } catch {
            guard error.isNotFound else { throw error }
            throw RuntimeError(.notFound, "content \(digest) is missing", cause: error)
        }
    }

    /// The bytes of a manifest, an index or a configuration.
    func read(_ digest: ImageDigest) throws -> [UInt8] { try Self.readDocument(try self.open(digest), "\(digest)") }

    /// Reads an open file, unless it is too large for a document.
    static func readDocument(_ file: Descriptor, _ name: String) throws -> [UInt8] {
        let limit = ImageLimits.documentBytesMax
        try ImageLimits.check(Int(try file.size()), atMost: limit, of: "bytes in \(name)")
        return try Files.read(file, name, upTo: limit)
    }

    /// The blobs that begin like a JSON object.
    func documents() throws -> [ImageDigest] {
        try Files.names(in: self.paths.blobs).compactMap { ImageDigest("sha256:\($0)") }.filter { digest in
            try self.open(digest).read(upTo: 256).first { $0 > UInt8(ascii: " ") } == UInt8(ascii: "{")
        }
    }

    /// Returns a blob's actual size on disk, whatever a manifest claims.
    func size(of digest: ImageDigest) throws -> Int64 {
        try self.open(digest).size()
    }

    /// Stores a blob from memory and returns its digest.
    @discardableResult
    func store(_ bytes: [UInt8]) throws -> ImageDigest {
        let digest = ImageDigest(of: bytes)
        if !self.contains(digest) { try Files.replace(self.paths.blob(digest), with: bytes, mode: 0o644) }
        return digest
    }

    /// Moves a file into the store, after checking its digest against `expected` if that is given.
    /// - Parameters:
    ///   - digest: the file's digest if it is known; it is computed otherwise.
    ///   - isDurable: whether the file has already been synced to disk.
    @discardableResult
    func adopt(
        file: String,
        of digest: ImageDigest? = nil,
        expecting expected: ImageDigest?,
        isDurable: Bool = false
    ) throws -> ImageDigest {
        if let expected, self.contains(expected) { return expected }
        let digest = try digest ?? ImageDigest(ofFile: file)
        try expected?.verify(digest)
        if !isDurable { try Descriptor(path: file, .readOnly).sync() }
        try Files.setMode(file, 0o644)
        try Files.rename(file, to: self.paths.blob(digest))
        return digest
    }
}
