internal import Glibc
internal import Linux

/// A container's termination message: from its `terminationMessagePath` file, or else the tail of its log.
enum TerminationMessage {
    private static let bytesMax = 4096
    private static let logBytesMax = 2048
    private static let logLinesMax = 80

    /// Returns the container's termination message; nil if there is none.
    static func read(_ status: CRI.ContainerStatus) -> String? {
        let path = status.annotations[KubernetesLabel.terminationMessagePath]
        if let mount = status.mounts.first(where: { $0.containerPath == path }) {
            let text = Self.end(of: mount.hostPath)
            if !text.isEmpty { return text }
        }
        let policy = status.annotations[KubernetesLabel.terminationMessagePolicy]
        guard policy == "FallbackToLogsOnError", status.exitCode != 0, let log = Self.tail(of: status.logPath) else {
            return nil
        }
        return log.isEmpty ? nil : log
    }

    /// Returns the last lines of a log as `kubectl logs` shows them, cut to the last `logBytesMax` bytes.
    private static func tail(of path: String) -> String? {
        do throws(SyscallError) {
            let file = try ContainerLogFile(path: path)
            file.seekToTail(lines: Self.logLinesMax)
            var filter = LogLineFilter(LogOptions())
            var text: [UInt8] = []
            while true {
                let bytes = try file.read()
                if bytes.isEmpty { return String(decoding: text, as: UTF8.self) }
                text = Array((text + filter.feed(bytes)).suffix(Self.logBytesMax))
            }
        } catch {
            return nil
        }
    }

    private static func end(of path: String) -> String {
        guard let file = try? Descriptor(path: path, .readOnly) else { return "" }
        // The seek fails if the file is shorter, and then the whole file is read.
        _ = lseek(file.number, -off_t(Self.bytesMax), SEEK_END)
        let chunk = UnsafeMutableRawBufferPointer.allocate(byteCount: Self.bytesMax, alignment: 1)
        defer { chunk.deallocate() }
        let count = (try? file.read(into: chunk)) ?? 0
        return String(decoding: UnsafeRawBufferPointer(rebasing: chunk[..<count]), as: UTF8.self)
    }
}
