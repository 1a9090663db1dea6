internal import ControllerRuntime
internal import Core
internal import Glibc
internal import Linux
internal import Logging
internal import Logs
internal import Synchronization

/// Copies HAProxy's access log from a named pipe into a file, which the kubelet serves.
///
/// HAProxy never waits for the pipe, and the pipe keeps lines while Martlet restarts. The lines have the format of a
/// container's log, with the name of the backend in place of the stream.
final class AccessLog: Sendable {
    /// The descriptor under which HAProxy inherits the pipe.
    static let descriptor = 9
    /// The lines of a frontend that log its connections.
    static let connectionLines = AccessLog.lines(format: #""TCP %[var(txn.host),json]" - %B "-" "-" %Tt"#)
    /// The lines of a frontend that log its requests, in the combined log format with three more fields.
    static let requestLines =
        AccessLog.lines(format: #""%HM %HPO%HQ %HV" %ST %B "%[var(txn.referer)]" "%[var(txn.agent)]" %Ta"#)
        + [("referer", "referer"), ("agent", "user-agent")].map {
            #"http-request set-var(txn.\#($0)) 'req.fhdr(\#($1)),bytes(0,300),regsub("[^ !#-~]",?,g)'"#
        }

    /// The size at which the file replaces its predecessor.
    static let fileBytesMax = 10 << 20
    private static let pipeBytes = 1 << 20
    /// `F_SETPIPE_SZ`, which Glibc's module lacks.
    private static let setPipeSize: Int32 = 1031
    private static let interval = Duration.milliseconds(100)

    private let pipe: String
    private let path: String
    private let loop: ReconcileLoop
    private let isEnabled = Atomic(false)

    init(pipe: String, path: String, clock: any WallClock) {
        self.pipe = pipe
        self.path = path
        self.loop = ReconcileLoop(clock: clock)
    }

    /// A write of less than `PIPE_BUF` bytes is atomic, so the lines of several workers do not mix.
    private static func lines(format: String) -> [String] {
        [
            "log fd@\(Self.descriptor) len 4000 format iso local0", "option dontlognull",
            "log-format '%b F %ci - - [%T] \(format) %si:%sp %ts'",
        ]
    }

    func setEnabled(_ isEnabled: Bool) {
        if self.isEnabled.exchange(isEnabled, ordering: .relaxed) != isEnabled { self.loop.noteChange() }
    }

    /// Copies lines while the log is enabled, until cancelled.
    func run(logger: Logger) async {
        await self.loop.run {
            guard self.isEnabled.load(ordering: .relaxed) else { return .onChange }
            do {
                try await offloaded(self.drain)
                logger.succeeded(to: "write the access log")
            } catch {
                logger.failed(to: "write the access log", cause: error)
            }
            return .afterPause(Self.interval)
        }
    }

    /// Moves all lines that are in the pipe to the file. Blocks.
    func drain() throws {
        guard Files.exists(self.pipe) else { return }
        let source = try Descriptor(path: self.pipe, [.readWrite, .nonblocking])
        _ = fcntl(source.number, Self.setPipeSize, Int32(Self.pipeBytes))
        // The file exists before its first line, so that it can be followed.
        try Files.makeRestricted(Files.parent(self.path))
        var file = try Descriptor(path: self.path, [.writeOnly, .create, .append])
        guard source.isReadable else { return }
        let lines = try [UInt8](unsafeUninitializedCapacity: Self.pipeBytes) { buffer, count in
            count = try source.read(into: UnsafeMutableRawBufferPointer(buffer))
        }
        if try file.size() >= Self.fileBytesMax {
            try Files.rename(self.path, to: self.path + ".1")
            file = try Descriptor(path: self.path, [.writeOnly, .create, .append])
        }
        try file.writeAll(lines)
    }
}
