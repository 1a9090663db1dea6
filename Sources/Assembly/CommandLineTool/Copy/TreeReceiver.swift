internal import Archives
internal import Blocking
internal import ClientSession
internal import Linux

/// Unpacks the tar that a pod sends. The pod chooses the names in it, so they are opened only below the destination.
struct TreeReceiver: Sendable {
    private static let chunkBytes = 256 << 10
    private static let fileMode: UInt32 = 0o666

    /// The prefix of every entry name: the path in the pod, as tar writes it.
    var prefix: String
    var destination: String
    /// The copy's source, used to name the pod in a hint.
    var source: FileSpec
    var terminal: any OutputStreams

    /// Unpacks all that arrives, and closes the pipe, so that its writer does not wait for a reader that is gone.
    func receive(from pipe: PipeEnd) async throws {
        try await TenantDirectory.with(self.destination) { directory in
            try pipe.spend { source in
                try self.unpack(source, into: directory)
                // GNU tar pads its archive beyond the end mark, which must not meet a closed pipe.
                try PipeEnd.drain(source)
            }
        }
    }

    private func unpack(_ pipe: Descriptor, into directory: TenantDirectory) throws {
        let reader = try TarReader(pipe)
        let buffer = UnsafeMutableRawBufferPointer.allocate(byteCount: Self.chunkBytes, alignment: 16)
        defer { buffer.deallocate() }
        var isHintGiven = false
        while let entry = try reader.next() {
            // Any other entry is outside the requested path.
            guard entry.path.hasPrefix(self.prefix) else { throw CommandError("tar contents corrupted") }
            let below = SlashPath.clean("./\(entry.path.dropFirst(self.prefix.count))")
            let path = SlashPath.join(self.destination, below)
            guard !SlashPath.leadsOut(below) else {
                self.warn("file \"\(path)\" is outside target destination, skipping")
                continue
            }
            // The destination itself is the user's choice, and may be a link or a device.
            let isDestination = below == "."
            try Files.makeDirectories(isDestination ? SlashPath.directory(path) : self.destination)
            switch entry.kind {
            case .directory where isDestination: try Files.makeDirectories(path)
            case .directory: try directory.makeDirectories(below)
            case .symbolicLink(let target):
                let hint = isHintGiven ? "" : " \(self.hint)"
                isHintGiven = true
                self.warn("skipping symlink: \"\(path)\" -> \"\(target)\"\(hint)")
            case _ where isDestination:
                let file = try Descriptor.destination(path, mode: Self.fileMode)
                try Self.copy(from: reader, through: buffer) { try file.writeAll($0) }
            default:
                let file = try directory.create(below, flags: .truncate, mode: Self.fileMode)
                try Self.copy(from: reader, through: buffer) { try file.write($0) }
            }
        }
    }

    private var hint: String {
        "(consider using \"mctl exec -n \"\(self.source.namespace ?? "")\" \"\(self.source.pod ?? "")\" -- tar cf - "
            + "\"\(self.source.path)\" | tar xf -\")"
    }

    private func warn(_ text: String) { self.terminal.writeError("warning: \(text)\n") }

    private static func copy(
        from reader: TarReader,
        through buffer: UnsafeMutableRawBufferPointer,
        to write: (UnsafeRawBufferPointer) throws -> Void
    ) throws {
        while true {
            let count = try reader.read(into: buffer)
            if count == 0 { return }
            try write(UnsafeRawBufferPointer(rebasing: buffer[..<count]))
        }
    }
}
