internal import Linux

/// A container's termination message: from its `terminationMessagePath` file, or else the tail of its log.
///
/// The pod may have mounted anything at that path. What is no regular file, or does not answer, holds no message.
enum TerminationMessage {
    private static let bytesMax = 4096
    private static let logBytesMax = 2048
    private static let logLinesMax = 80
    /// The part of a log that is searched: more than `logLinesMax` entries of 16 KiB.
    private static let searchedBytesMax = 2 << 20
    private static let timeout = Duration.seconds(5)

    /// Returns the container's termination message; nil if there is none.
    static func read(_ status: CRI.ContainerStatus) async -> String? {
        let pod = BlockingWork.Pod(labels: status.labels)
        return await BlockingWork.attempt("read a termination message", for: pod, timeout: Self.timeout) {
            await Self.find(status)
        }
    }

    private static func find(_ status: CRI.ContainerStatus) async -> String? {
        let path = status.annotations[KubernetesLabel.terminationMessagePath]
        if let mount = status.mounts.first(where: { $0.containerPath == path }),
            let bytes = try? await Self.end(of: mount.hostPath), !bytes.isEmpty
        {
            return String(decoding: bytes, as: UTF8.self)
        }
        let policy = status.annotations[KubernetesLabel.terminationMessagePolicy]
        guard policy == "FallbackToLogsOnError", status.exitCode != 0,
            let bytes = try? await Self.tail(of: status.logPath), !bytes.isEmpty
        else { return nil }
        return String(decoding: bytes, as: UTF8.self)
    }

    /// Returns the last lines of a log as `kubectl logs` shows them, cut to the last `logBytesMax` bytes.
    private static func tail(of path: String) async throws -> [UInt8] {
        var file = try await ContainerLogFile(ContainerLogFile.Place(path))
        try await file.seekToTail(lines: Self.logLinesMax, bytesMax: Int64(Self.searchedBytesMax))
        var filter = LogLineFilter(LogOptions())
        var text: [UInt8] = []
        var bytesLeft = Self.searchedBytesMax
        while bytesLeft > 0 {
            let bytes = try await file.read()
            if bytes.isEmpty { break }
            bytesLeft -= bytes.count
            text = Array((text + filter.feed(bytes)).suffix(Self.logBytesMax))
        }
        return text
    }

    private static func end(of path: String) async throws -> [UInt8] {
        let name = String(path.split(separator: "/").last ?? "")
        return try await TenantDirectory.with(Files.parent(path)) { directory in
            let file = try directory.open(name)
            return try file.read(at: max(0, try file.size() - Int64(Self.bytesMax)), upTo: Self.bytesMax)
        }
    }
}
