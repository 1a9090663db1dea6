internal import Archives
internal import Linux

/// Unpacks the tar that a pod sends. Blocks; to be run on a thread of its own.
struct TreeReceiver: Sendable {
    private static let chunkBytes = 256 << 10

    /// The prefix of every entry name: the path in the pod, as tar writes it.
    var prefix: String
    var destination: String
    /// The copy's source, used to name the pod in a hint.
    var source: FileSpec
    var terminal: any OutputStreams

    func receive(from pipe: Descriptor) throws {
        let reader = try TarReader(pipe)
        let buffer = UnsafeMutableRawBufferPointer.allocate(byteCount: Self.chunkBytes, alignment: 16)
        defer { buffer.deallocate() }
        let root = SlashPath.clean(self.destination)
        var isHintGiven = false
        while let entry = try reader.next() {
            // Any other entry is outside the requested path.
            guard entry.path.hasPrefix(self.prefix) else { throw CommandError("tar contents corrupted") }
            let below = String(entry.path.dropFirst(self.prefix.count))
            let path = SlashPath.join(self.destination, below)
            guard SlashPath.lies(path, in: root) else {
                self.warn("file \"\(path)\" is outside target destination, skipping")
                continue
            }
            try Files.makeDirectories(SlashPath.directory(path))
            switch entry.kind {
            case .directory: try Files.makeDirectories(path)
            case .symbolicLink(let target):
                let hint = isHintGiven ? "" : " \(self.hint)"
                isHintGiven = true
                self.warn("skipping symlink: \"\(path)\" -> \"\(target)\"\(hint)")
            default: try self.write(path, from: reader, buffer)
            }
        }
    }

    private var hint: String {
        "(consider using \"mctl exec -n \"\(self.source.namespace ?? "")\" \"\(self.source.pod ?? "")\" -- tar cf - "
            + "\"\(self.source.path)\" | tar xf -\")"
    }

    private func warn(_ text: String) { self.terminal.writeError("warning: \(text)\n") }

    private func write(
        _ path: String,
        from reader: TarReader,
        _ buffer: UnsafeMutableRawBufferPointer
    ) throws {
        let file = try Descriptor(path: path, [.writeOnly, .create, .truncate], mode: 0o666)
        while true {
            let count = try reader.read(into: buffer)
            if count == 0 { return }
            try file.writeAll(UnsafeRawBufferPointer(rebasing: buffer[..<count]))
        }
    }
}
