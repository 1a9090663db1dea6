internal import Linux

/// Reads the lines that are added to a log file, across its rotations. The file need not exist yet.
package struct LogFollower {
    private struct OpenFile {
        let descriptor: Descriptor
        var offset: Int64 = 0

        /// Reads on to the end of the last complete line.
        mutating func read() -> [UInt8] {
            let size = (try? self.descriptor.size()) ?? 0
            // Somebody has emptied the file.
            if size < self.offset { self.offset = 0 }
            self.offset = max(self.offset, size - LogFollower.readBytesMax)
            guard size > self.offset,
                let bytes = try? self.descriptor.read(at: self.offset, count: Int(size - self.offset)),
                let end = bytes.lastIndex(of: UInt8(ascii: "\n"))
            else { return [] }
            self.offset += Int64(end + 1)
            return Array(bytes[...end])
        }
    }

    private static let readBytesMax: Int64 = 32 << 20

    private let path: String
    /// The rotated file, to which processes go on writing for a few seconds.
    private var former: OpenFile?
    private var current: OpenFile?

    /// - Parameter skipsPast: false to begin with the lines that are there already, also in the rotated file.
    package init(path: String, skipsPast: Bool) {
        self.path = path
        let files = [path + ".1", path].map { path -> OpenFile? in
            guard let file = try? Descriptor(path: path, .readOnly) else { return nil }
            return OpenFile(descriptor: file, offset: skipsPast ? (try? file.size()) ?? 0 : 0)
        }
        self.former = files[0]
        self.current = files[1]
    }

    /// The lines that were completed since the last call, each with its line feed.
    package mutating func newBytes() -> [UInt8] {
        let bytes = (self.former?.read() ?? []) + (self.current?.read() ?? [])
        let open = self.current.flatMap { Files.identity(of: $0.descriptor) }
        guard let named = Files.identity(of: self.path), open.map({ $0 != named }) ?? true,
            let file = try? Descriptor(path: self.path, .readOnly)
        else { return bytes }
        self.former = self.current ?? self.former
        self.current = OpenFile(descriptor: file)
        return bytes + (self.current?.read() ?? [])
    }

    /// The entries that were completed since the last call.
    package mutating func newEntries() -> [NodeLogLine] {
        self.newBytes().split(separator: UInt8(ascii: "\n")).map { NodeLogLine(String(decoding: $0, as: UTF8.self)) }
    }
}
