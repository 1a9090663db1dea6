internal import Glibc
package import Linux

/// The connection through which a node in the background tells the command that has started it, and nobody else, of its
/// `ConsoleEvent`s and that it is ready.
///
/// The two may be of different versions. The word `ready` is what all of them send and wait for. Versions without
/// events hand on a pipe, and take any byte for that word. So events are sent with send(2), which needs a socket.
package struct StartChannel: Sendable {
    /// The starting command's end.
    package struct Reader {
        /// True once the node has said that it is ready.
        package private(set) var isReady = false
        private let socket: Descriptor
        /// The bytes after the last line feed.
        private var partial: [UInt8] = []

        /// - Throws: `SyscallError` if the socket cannot be made non-blocking.
        package init(_ socket: Descriptor) throws {
            try socket.setNonblocking(true)
            self.socket = socket
        }

        /// Returns the events that have arrived since the last call. It does not wait.
        package mutating func newEvents() -> [ConsoleEvent] {
            var buffer = [UInt8](repeating: 0, count: 4096)
            while self.partial.count < EventStream.bytesMax {
                let count = buffer.withUnsafeMutableBytes { (try? self.socket.read(into: $0)) ?? 0 }
                guard count > 0 else { break }
                self.partial += buffer[..<count]
            }
            var lines = self.partial.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
            self.partial = Array(lines.removeLast())
            if lines.contains(StartChannel.readyWord[...]) { self.isReady = true }
            return lines.filter { $0 != StartChannel.readyWord[...] }.map(ConsoleEvent.init(decoding:))
        }
    }

    /// The number that the node's end has in its process.
    package static let descriptorNumber: Int32 = 3
    private static let readyWord = Array("ready".utf8)

    private let descriptor: Descriptor

    /// Takes the node's end.
    package init(_ descriptor: Descriptor) { self.descriptor = descriptor }

    /// Reports that the node is ready. Errors are ignored, because the command may have exited.
    package func reportReady() { try? self.descriptor.writeAll(Self.readyWord + [UInt8(ascii: "\n")]) }

    /// Sends an event, unless the command has exited or does not read. The log has it in any case.
    func send(_ event: ConsoleEvent) {
        let bytes = event.encoded
        _ = Glibc.send(self.descriptor.number, bytes, bytes.count, Int32(MSG_NOSIGNAL | MSG_DONTWAIT))
    }
}
