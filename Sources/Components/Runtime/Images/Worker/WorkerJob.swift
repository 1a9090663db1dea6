internal import Linux

/// The first message to an image worker. Each message is a frame: four bytes of length, big-endian, and the content.
///
///     inspect   → job, then repeatedly a `Question` and the document   ← an `Answer` to each
///     unpack    → job, then the archive without frames, to its end      ← one `Answer`
enum WorkerJob: Codable, Sendable {
    /// Reads manifests and configurations.
    case inspect
    /// Unpacks an archive into an empty directory.
    case unpack(Unpacking)

    struct Unpacking: Codable, Sendable {
        enum Kind: Codable {
            case layer
            /// An OCI layout, or the output of `docker save`.
            case imageArchive
        }

        var kind: Kind
        /// The archive's name in error messages.
        var name: String
        var directory: String
    }

    struct Question: Codable {
        var kind: ImageDocumentKind
        /// The document's name in error messages.
        var subject: String
    }

    /// A result or a failure. The parent trusts it no more than the image.
    struct Answer<Value: Codable>: Codable {
        var value: Value?
        var failure: Failure?
        /// The parts of its confinement that the worker had to do without.
        var gaps: [String] = []
    }

    /// An error on its way from the worker to its parent.
    struct Failure: Codable {
        private static let textBytesMax = 1000

        private var code: String
        private var text: String
        /// Set for a system call's failure, so that the parent can tell a full disk from a bad image.
        private var errno: Int32?

        init(_ error: any Error) {
            self.code = (error as? RuntimeError)?.code.rawValue ?? RuntimeError.Code.corrupt.rawValue
            self.text = Self.printable("\(error)")
            guard let failure = error as? SyscallError else { return }
            self.text = Self.printable(failure.object.isEmpty ? failure.call : "\(failure.call) \(failure.object)")
            self.errno = failure.errno
        }

        var error: any Error {
            let text = Self.printable(self.text)
            if let errno = self.errno { return SyscallError(call: text, errno: errno) }
            return RuntimeError(RuntimeError.Code(rawValue: self.code) ?? .corrupt, text)
        }

        /// Cuts a text that may quote an image down to one line for a log or a pod's status.
        static func printable(_ text: String) -> String {
            String(decoding: text.utf8.prefix(Self.textBytesMax).map { max($0, UInt8(ascii: " ")) }, as: UTF8.self)
        }
    }

    static let frameBytesMax = 32 << 20
    static let lengthBytes = 4

    /// The limit on the worker's processor time, and on the time for which its parent waits for it at once.
    var timeMax: Duration {
        switch self {
        case .inspect: .seconds(120)
        case .unpack: .seconds(3600)
        }
    }

    /// Returns the frame for some content.
    static func frame(_ content: [UInt8]) -> [UInt8] {
        withUnsafeBytes(of: UInt32(clamping: content.count).bigEndian) { Array($0) } + content
    }

    /// Returns the content of the next frame; nil if the stream ends before it is complete.
    /// - Parameter read: returns that many bytes, or fewer at the end.
    static func readFrame(_ read: (Int) throws -> [UInt8]) throws -> [UInt8]? {
        let header = try read(Self.lengthBytes)
        guard header.count == Self.lengthBytes else { return nil }
        let length = header.reduce(0) { $0 << 8 | Int($1) }
        try ImageLimits.check(length, atMost: Self.frameBytesMax, of: "bytes in the description of an image's part")
        let content = try read(length)
        return content.count == length ? content : nil
    }
}
