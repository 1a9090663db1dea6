internal import Linux

/// An image's `/etc/passwd` or `/etc/group`.
struct AccountFile: Sendable {
    private static let bytesMax = 4 << 20
    /// Even a line of three bytes takes a hundred here, which are not charged to the pod.
    private static let linesMax = 100_000
    /// The number of fields that are told apart. The rest of a line is one more field.
    private static let fieldsMax = 4

    /// The fields of each line that has at least three; none if the image lacks the file.
    let lines: [[String]]

    private init(_ bytes: [UInt8]) throws {
        let lines = bytes.split(separator: UInt8(ascii: "\n"), maxSplits: Self.linesMax)
        guard lines.count <= Self.linesMax else {
            throw RuntimeError(.invalidArgument, "it has more than \(Self.linesMax) lines")
        }
        self.lines = lines.compactMap { bytes in
            let line = String(decoding: bytes, as: UTF8.self)
            let fields = line.split(separator: ":", maxSplits: Self.fieldsMax, omittingEmptySubsequences: false)
            return fields.count < 3 ? nil : fields.map(String.init)
        }
    }

    /// Reads a file as the uppermost layer has it.
    /// - Parameter layers: the image's layers as directories, lowest first.
    /// - Throws: if it is too large or no regular file. The OCI runtime would open it, too.
    static func read(_ path: String, in layers: [String]) async throws -> AccountFile {
        let absent = [ErrorNumber.noEntry, ErrorNumber.notDirectory, ErrorNumber.loop]
        for layer in layers.reversed() {
            do {
                return try await TenantDirectory.with(layer) { try AccountFile($0.read(path, upTo: Self.bytesMax)) }
            } catch let error as SyscallError where absent.contains(error.errno) {
                continue
            } catch let error as TenantDirectory.IrregularFile where error.isWhiteout {
                break
            } catch {
                throw RuntimeError(.invalidArgument, "failed to read the image's /\(path)", cause: error)
            }
        }
        return try AccountFile([])
    }
}
