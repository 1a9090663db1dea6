internal import Linux
internal import Wire

/// The stdin, stdout and stderr of containers, and the process that logs them for a foreign shim.
struct ContainerIO: Sendable {
    let context: RuntimeContext

    /// Makes what a container's standard streams are connected to; its shim opens them.
    ///
    /// Martlet's shim writes the log itself. For another, whose pipes somebody has to read whether the runtime runs or
    /// not, a process for the log is started.
    func makeStreams(_ record: ContainerRecord) throws -> AddedProcess.Streams {
        var streams = AddedProcess.Streams(terminal: record.config.tty)
        if record.config.stdin {
            streams.input = self.context.paths.inputPipe(record.id)
            try Files.makeFIFO(streams.input)
        }
        guard !record.logPath.isEmpty else { return streams }
        guard self.context.configuration.usesForeignShim else {
            streams.output = "cri://\(record.logPath)?attach=\(self.context.paths.attachSocket(record.id))"
            if !streams.terminal { streams.error = streams.output }
            return streams
        }
        let pipes = self.outputPipes(record.id)
        streams.output = pipes.output
        if !streams.terminal { streams.error = pipes.error }
        for path in [streams.output, streams.error] where !path.isEmpty { try Files.makeFIFO(path) }
        try self.startLog(record, streams)
        return streams
    }

    private func outputPipes(_ id: String) -> (output: String, error: String) {
        let bundle = self.context.paths.bundle(id)
        return (bundle + "/stdout", bundle + "/stderr")
    }

    private func startLog(_ record: ContainerRecord, _ streams: AddedProcess.Streams) throws {
        var arguments = ["-id", record.id, "-stdout", streams.output, "-log-path", record.logPath]
        arguments += ["-attach", self.context.paths.attachSocket(record.id)]
        if !streams.error.isEmpty { arguments += ["-stderr", streams.error] }
        let child = Child(path: try self.context.configuration.findShim(), arguments: arguments + ["log"])
        _ = try ShimCommand.run(child, failure: "logger of container \(record.id) did not start")
    }

    /// Ends a log that no shim came to write to: it sees writers come and go.
    func releaseLog(_ id: String) {
        guard self.context.configuration.usesForeignShim else { return }
        let pipes = self.outputPipes(id)
        // Without a reader there is no log left to end.
        for path in [pipes.output, pipes.error] { _ = try? Descriptor(path: path, [.writeOnly, .nonblocking]) }
    }
}
