internal import Core
internal import Glibc
internal import Linux

/// Keeps the log of a cluster in the background small: what has grown too large is set aside as `martlet.log.1`, in the
/// place of what was there.
struct LogRotation: Sendable {
    static let mode: mode_t = 0o640
    private static let interval = Duration.seconds(5)

    let path: String
    /// As much as the kubelet lets a container's log have.
    var sizeBytesMax: Int64 = 10 << 20
    /// The descriptors through which the process writes its log.
    var outputs: [Int32] = [STDOUT_FILENO, STDERR_FILENO]

    /// Looks after the log until cancelled.
    func run(clock: any WallClock) async throws {
        while true {
            try await clock.tick(every: Self.interval)
            // On a full disk it is tried again.
            try? self.rotateIfLarge()
        }
    }

    /// Begins a new file where the log is too large. Does nothing where the process writes elsewhere.
    func rotateIfLarge() throws {
        var status = stat()
        guard let output = self.outputs.first, fstat(output, &status) == 0, status.st_size > self.sizeBytesMax,
            let log = Files.identity(of: self.path), log == (UInt64(status.st_dev), UInt64(status.st_ino))
        else { return }
        try Files.rename(self.path, to: self.path + ".1")
        let fresh = try Descriptor(path: self.path, [.writeOnly, .create, .append], mode: Self.mode)
        for output in self.outputs { _ = dup2(fresh.number, output) }
    }
}
