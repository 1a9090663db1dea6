internal import Linux

/// A container log file that is open for reading, with a position in it.
struct ContainerLogFile: Sendable {
    /// The place of a log.
    struct Place: Sendable {
        /// The directory of all logs. Pods may have it mounted, so that nothing below it is trusted.
        let directory: String
        let name: String

        /// - Parameter depth: the number of names in `path` that follow the directory of all logs. A container's log
        ///   is at `POD/CONTAINER/RESTART.log`.
        init(_ path: String, depth: Int = 3) {
            self.directory = (0..<depth).reduce(path) { below, _ in Files.parent(below) }
            self.name = path.split(separator: "/").suffix(depth).joined(separator: "/")
        }
    }

    private static let chunkBytes = 64 << 10

    private let place: Place
    private let file: TenantDirectory.File
    private var position: Int64 = 0

    init(_ place: Place) async throws {
        self.place = place
        self.file = try await TenantDirectory.with(place.directory) { try $0.open(place.name) }
    }

    /// Seeks to the start of the last `lines` lines, but to at most `bytesMax` before the end.
    mutating func seekToTail(lines: Int, bytesMax: Int64 = .max) async throws {
        let file = self.file
        self.position = try await FileThreads.run { try Self.start(ofLast: lines, in: file, bytesMax: bytesMax) }
    }

    private static func start(ofLast lines: Int, in file: TenantDirectory.File, bytesMax: Int64) throws -> Int64 {
        let size = try file.size()
        guard lines > 0 else { return size }
        let first = max(0, size - bytesMax)
        // The newline at the file's very end closes the last line and begins none.
        var position = size - 1
        var found = 0
        while position > first {
            let count = min(position - first, Int64(Self.chunkBytes))
            position -= count
            let chunk = try file.read(at: position, upTo: Int(count))
            for index in chunk.indices.reversed() where chunk[index] == UInt8(ascii: "\n") {
                found += 1
                if found == lines { return position + Int64(index) + 1 }
            }
        }
        return first
    }

    /// Returns the next bytes; empty at the current end of the file.
    mutating func read() async throws -> [UInt8] {
        let file = self.file
        let position = self.position
        let bytes = try await FileThreads.run { try file.read(at: position, upTo: Self.chunkBytes) }
        self.position += Int64(bytes.count)
        return bytes
    }

    /// Returns the file that has taken this one's place in a rotation, if any.
    func successor() async -> ContainerLogFile? {
        guard let current = try? await ContainerLogFile(self.place) else { return nil }
        return current.file.isSame(as: self.file) ? nil : current
    }
}
