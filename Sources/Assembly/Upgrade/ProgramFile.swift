internal import Blocking
internal import KubernetesAPI
internal import Linux
internal import NIOCore
internal import Reporting
internal import Runtime

/// A program on this machine that is to be sent to nodes.
struct ProgramFile: Equatable, Sendable {
    /// Go's names of the architectures, by the field `e_machine` of an ELF header.
    private static let architectures: [UInt8: String] = [62: "amd64", 183: "arm64"]

    var path: String
    /// The SHA-256 in hexadecimal.
    var digest: String
    var bytes: UInt64
    /// The architecture as a Node names it; nil for a script.
    var architecture: String?

    /// Returns the content, piece by piece.
    func content() throws -> AsyncThrowingStream<ByteBuffer, any Error> {
        let file = try Descriptor(path: self.path, .readOnly)
        return AsyncThrowingStream {
            let bytes = try await BlockingWork.run { try file.read(upTo: 256 << 10) }
            return bytes.isEmpty ? nil : ByteBuffer(bytes: bytes)
        }
    }
}

extension ProgramFile {
    /// Reads a file. Throws if it cannot be a program.
    init(path: String) throws {
        guard Files.kind(of: Files.realPath(path) ?? path) == .file || path == Program.ownPath else {
            throw BootstrapError(.badOption, "\(path) is not a file: name the program `martlet` of a release")
        }
        let file = try Descriptor(path: path, .readOnly)
        let head = try file.read(upTo: 20)
        let isELF = head.count == 20 && head.starts(with: "\u{7F}ELF".utf8)
        guard isELF || head.starts(with: "#!".utf8) else {
            throw BootstrapError(.badOption, "\(path) is not a program: unpack it first")
        }
        self.init(
            path: path,
            digest: try ImageDigest(ofFile: path).hex,
            bytes: UInt64(clamping: try file.size()),
            architecture: isELF ? Self.architectures[head[18]] ?? "unknown" : nil
        )
    }
}
