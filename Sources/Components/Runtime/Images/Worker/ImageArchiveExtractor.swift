internal import Archives
internal import Linux

/// Unpacks the archive of an OCI layout or of `docker save`, without the owners and modes of its files.
enum ImageArchiveExtractor {
    /// Returns the number of entries. The room's directory must exist and be empty. Blocks.
    static func extract(_ reader: ArchiveReader, into room: DiskRoom) throws -> Int {
        var writer = try TreeWriter(root: room.directory)
        var bounds = LayerBounds(room, subject: "image archive")
        let buffer = UnsafeMutableRawBufferPointer.allocate(byteCount: 256 << 10, alignment: 16)
        defer { buffer.deallocate() }
        while let entry = try reader.next() {
            try bounds.add(bytes: entry.size)
            switch entry.kind {
            case .directory: try writer.directory(entry.path, TreeWriter.Attributes(mode: 0o700))
            case .hardLink(let target): try writer.hardLink(entry.path, to: target)
            case .symbolicLink(let target):
                try writer.symbolicLink(entry.path, to: target, TreeWriter.Attributes(mode: 0o777))
            case .file:
                let file = try writer.file(entry.path)
                while case let count = try reader.read(into: buffer), count > 0 {
                    try file.writeAll(UnsafeRawBufferPointer(rebasing: buffer[..<count]))
                }
            case .characterDevice, .blockDevice, .fifo, .socket:
                throw RuntimeError(.corrupt, "\(entry.path) is not allowed in an image archive")
            }
        }
        return bounds.entries
    }
}
