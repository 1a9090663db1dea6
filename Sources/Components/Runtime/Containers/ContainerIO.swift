internal import Linux

/// The stdin, stdout and stderr of containers, and the process that logs them for a foreign shim.
struct ContainerIO: Sendable {
    let context: RuntimeContext

    /// Creates the targets of a container's standard streams, which its shim then opens.
    ///
    /// Martlet's shim writes the log itself. A foreign shim writes to pipes that must be read even while the runtime is
    /// down, so a separate logger process is started for it.
    func makeStreams(_ record: ContainerRecord) throws -> AddedProcess.Streams {
        var streams = AddedProcess.Streams(terminal: record.config.tty)
        if record.config.stdin {
            streams.input = self.context.paths.inputPipe(record.id)
            try Files.makeFIFO(streams.input)
        }
        // Clients attach to the process that writes the log, so a container without a log needs that, too.
        let log = record.logPath.isEmpty ? "/dev/null" : record.logPath
        guard self.context.configuration.usesForeignShim else {
            streams.output = "cri://\(log)?attach=\(self.context.paths.attachSocket(record.id))"
            if !streams.terminal { streams.error = streams.output }
            return streams
        }
        let pipes = self.outputPipes(record.id)
        streams.output = pipes.output
        if !streams.terminal { streams.error = pipes.error }
        for path in [streams.output, streams.error] where !path.isEmpty { try Files.makeFIFO(path) }
        try self.startLog(log, of: record, streams)
        return streams
    }

    private func outputPipes(_ id: String) -> (output: String, error: String) {
        let bundle = self.context.paths.bundle(id)
        return (bundle + "/stdout", bundle + "/stderr")
    }

    private func startLog(_ path: String, of record: ContainerRecord, _ streams: AddedProcess.Streams) throws {
        var arguments = ["-id", record.id, "-stdout", streams.output, "-log-path", path]
        arguments += ["-attach", self.context.paths.attachSocket(record.id)]
        if !streams.error.isEmpty { arguments += ["-stderr", streams.error] }
        let child = Child(path: try self.context.configuration.findShim(), arguments: arguments + ["log"])
        _ = try ShimCommand.run(child, failure: "logger of container \(record.id) did not start")
    }

    /// Ends a logger process that no shim has written to, by opening and closing its pipes as a writer.
    func releaseLog(_ id: String) {
        guard self.context.configuration.usesForeignShim else { return }
        let pipes = self.outputPipes(id)
        // If the open fails, the pipe has no reader and the logger is already gone.
        for path in [pipes.output, pipes.error] { _ = try? Descriptor(path: path, [.writeOnly, .nonblocking]) }
    }
}
