internal import Crypto
internal import Linux

/// Stores blobs by digest. A blob appears atomically: it is written elsewhere, verified, and renamed into place.
struct ContentStore: Sendable {
    let paths: ImagePaths

    func contains(_ digest: ImageDigest) -> Bool { Files.exists(self.paths.blob(digest)) }

    /// A small blob's bytes.
    func read(_ digest: ImageDigest) throws -> [UInt8] {
        do {
            return try Files.read(self.paths.blob(digest))
        } catch {
            throw RuntimeError(.notFound, "content \(digest) is missing", cause: error)
        }
    }

    /// Returns a blob's actual size on disk, whatever a manifest claims.
    func size(of digest: ImageDigest) throws -> Int64 {
        try Descriptor(path: self.paths.blob(digest), .readOnly).size()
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
        let digest = try digest ?? Self.digest(ofFile: file)
        try expected?.verify(digest)
        if !isDurable { try Descriptor(path: file, .readOnly).sync() }
        try Files.setMode(file, 0o644)
        try Files.rename(file, to: self.paths.blob(digest))
        return digest
    }

    /// Hashes a file.
    static func digest(ofFile path: String) throws -> ImageDigest {
        let file = try Descriptor(path: path, .readOnly)
        var hash = SHA256()
        let buffer = UnsafeMutableRawBufferPointer.allocate(byteCount: 256 << 10, alignment: 16)
        defer { buffer.deallocate() }
        while true {
            let count = try file.read(into: buffer)
            if count == 0 { return ImageDigest(hash.finalize()) }
            hash.update(bufferPointer: UnsafeRawBufferPointer(rebasing: buffer[..<count]))
        }
    }
}
