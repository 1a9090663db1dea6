internal import Archives
internal import Linux

/// Unpacks one layer into a directory of its own, in the form that overlayfs stacks.
package enum LayerExtractor {
    private static let whiteoutPrefix = ".wh."
    private static let opaqueName = ".wh..wh..opq"

    /// The result of extracting a layer.
    package struct Content: Codable, Sendable {
        /// The digest of the uncompressed layer.
        package var diffID: ImageDigest
        /// The directories that the layer needs but does not list. They take their attributes from the layers below.
        package var undescribed: [String]
    }

    /// Extracts a layer in this process, for the fuzzer. The directory must exist and be empty.
    package static func extract(archive: String, to directory: String) throws -> Content {
        let file = try Descriptor(path: archive, .readOnly)
        return try self.extract(archive, into: DiskRoom(directory: directory)) { try file.read(into: $0) }
    }

    /// Extracts a layer, and blocks until done. Afterwards, all earlier writes to the file system are durable.
    /// - Parameters:
    ///   - name: the layer's name in error messages.
    ///   - read: fills a buffer with the layer's next bytes and returns their number, or 0 at the end.
    static func extract(
        _ name: String,
        into room: DiskRoom,
        read: @escaping (UnsafeMutableRawBufferPointer) throws -> Int
    ) throws -> Content {
        let reader = try ArchiveReader(name, hashes: true, read: read)
        reader.acceptMissingPadding()
        var writer = try TreeWriter(root: room.directory)
        var bounds = LayerBounds(room)
        let buffer = UnsafeMutableRawBufferPointer.allocate(byteCount: 256 << 10, alignment: 16)
        defer { buffer.deallocate() }
        while let entry = try reader.next() {
            try bounds.add(bytes: entry.size)
            try self.write(entry, from: reader, to: &writer, buffer)
            let listed: String? = if case .directory = entry.kind { entry.path } else { nil }
            try bounds.addDirectories(listed: listed, implied: writer.undescribed)
        }
        try reader.finish()
        guard let digest = reader.digest.map(ImageDigest.init) else { preconditionFailure("the reader does not hash") }
        try writer.finishAll()
        return Content(diffID: digest, undescribed: Array(writer.undescribed))
    }

    private static func write(
        _ entry: ArchiveEntry,
        from reader: ArchiveReader,
        to writer: inout TreeWriter,
        _ buffer: UnsafeMutableRawBufferPointer
    ) throws {
        let path = entry.path
        let slash = path.lastIndex(of: "/").map { path.index(after: $0) } ?? path.startIndex
        let name = path.suffix(from: slash)
        if name == self.opaqueName { return try writer.opaque(String(path.prefix(upTo: slash))) }
        if name.hasPrefix(self.whiteoutPrefix) {
            let deleted = name.dropFirst(self.whiteoutPrefix.count)
            guard !["", ".", ".."].contains(deleted) else {
                throw RuntimeError(.corrupt, "invalid whiteout name: \(name)")
            }
            return try writer.whiteout(String(path.prefix(upTo: slash)) + deleted)
        }
        let attributes = TreeWriter.Attributes(
            mode: entry.mode,
            user: entry.user,
            group: entry.group,
            modified: entry.modified,
            extended: entry.extended.filter { !$0.name.hasPrefix(UserNamespace.overlayAttributePrefix) }
        )
        switch entry.kind {
        case .directory: try writer.directory(path, attributes)
        case .symbolicLink(let target): try writer.symbolicLink(path, to: target, attributes)
        case .hardLink(let target): try writer.hardLink(path, to: target)
        case .characterDevice: try writer.node(path, mode: 0o020000, device: entry.device, attributes)
        case .blockDevice: try writer.node(path, mode: 0o060000, device: entry.device, attributes)
        case .fifo: try writer.node(path, mode: 0o010000, device: (0, 0), attributes)
        // A socket's name is of no use without the program that listens.
        case .socket: break
        case .file:
            let file = try writer.file(path)
            while true {
                let count = try reader.read(into: buffer)
                if count == 0 { break }
                try file.writeAll(UnsafeRawBufferPointer(rebasing: buffer[..<count]))
                // Large files reach the disk while the rest is unpacked; small ones are better written together.
                if count == buffer.count { file.startWriteback() }
            }
            try writer.finish(file, attributes)
        }
    }
}
