internal import Dispatch
internal import Linux
internal import Synchronization

/// A file that is read while it is being written: its one reader waits for what has not come yet.
final class ArrivingFile: Sendable {
    private enum End {
        /// All of it is there.
        case whole
        case broken
    }

    let path: String
    private let reading: Descriptor
    private let end = Mutex<End?>(nil)
    private let progress = DispatchSemaphore(value: 0)

    /// Makes the file, empty.
    init(path: String) throws {
        self.path = path
        try Files.write([], to: path)
        self.reading = try Descriptor(path: path, .readOnly)
    }

    /// More has been written.
    func grow() { self.progress.signal() }

    /// Nothing more will be written.
    func finish(isWhole: Bool) {
        self.end.withLock { $0 = isWhole ? .whole : .broken }
        self.progress.signal()
    }

    /// The next bytes; 0 at the end. Blocks until there are some, and throws when no more come of a part.
    func read(into buffer: UnsafeMutableRawBufferPointer) throws -> Int {
        while true {
            // Looked at first: what was written before the end is read before it counts.
            let end = self.end.withLock { $0 }
            let count = try self.reading.read(into: buffer)
            if count > 0 { return count }
            switch end {
            case .whole: return 0
            case .broken: throw RuntimeError(.aborted, "\(self.path) is incomplete")
            case nil: self.progress.wait()
            }
        }
    }
}
