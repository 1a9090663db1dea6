internal import Glibc
internal import Linux
internal import Reporting

/// A pipe through which a cluster in the background tells the process that started it, and nobody else, that it is
/// ready.
enum ReadyReport {
    /// The number that the pipe's end has in the cluster's process.
    static let descriptor: Int32 = 3
    private static let word = Array("ready\n".utf8)

    /// Reports that the cluster is ready. Errors are ignored, because the waiting process may have exited.
    static func send(to pipe: Descriptor) { try? pipe.writeAll(Self.word) }

    /// True if the cluster has reported readiness; for a non-blocking pipe.
    static func hasArrived(in pipe: Descriptor) -> Bool {
        withUnsafeTemporaryAllocation(byteCount: Self.word.count, alignment: 1) { buffer in
            ((try? pipe.read(into: buffer)) ?? 0) > 0
        }
    }
}

extension Descriptor {
    /// Takes over a file descriptor that was handed on, so that no program started from here gets it, too.
    package convenience init(inherited number: Int32, flag: String) throws {
        guard fcntl(number, F_SETFD, FD_CLOEXEC) == 0 else {
            throw BootstrapError(.badOption, "\(flag) \(number) is not open")
        }
        self.init(takingOwnership: number)
    }
}
