internal import Dispatch
internal import Linux
internal import Synchronization

/// A file that is read while it is being written. Its single reader blocks until more data arrives.
final class ArrivingFile: Sendable {
    private enum End {
        /// The file is complete.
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

    /// Signals that more data has been written.
    func grow() { self.progress.signal() }

    /// Nothing more will be written.
    func finish(isWhole: Bool) {
        self.end.withLock { $0 = isWhole ? .whole : .broken }
        self.progress.signal()
    }

    /// Reads the next bytes and returns their count; 0 at the end. Blocks for data, and throws if the write broke off.
    func read(into buffer: UnsafeMutableRawBufferPointer) throws -> Int {
        while true {
            // The end is checked before the read, so that all data written before the end is read first.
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
