internal import KubernetesAPI
internal import Linux
internal import RPC
internal import Wire

/// What a shim of containerd's needs beside the Task service, where Martlet's own needs nothing: a bundle for the pod,
/// somebody who takes its events, and named pipes for output, which Martlet's shim program then logs.
enum ForeignShim {
    /// Where such a shim sends its events. What they tell is asked with `Wait` and `State`.
    static func eventSocket(_ paths: RuntimePaths) -> String { paths.state + "/events.sock" }

    /// A server that takes the events and does nothing with them: the shim does not start without one.
    static func eventServer(_ paths: RuntimePaths) -> TTRPCServer {
        let server = TTRPCServer(path: Self.eventSocket(paths))
        server.register(ContainerdEventsTTRPC.EventsService.forward) { _, _ in Google.Empty() }
        return server
    }

    /// Makes a pod's directory one that the shim starts in: with the annotation that all the pod's containers have, by
    /// which the shim knows its own, and a file for what the shim itself says.
    static func prepare(_ sandboxID: String, in directory: String) throws {
        let bundle: JSONValue = .object([
            "annotations": .object(["io.kubernetes.cri.sandbox-id": .string(sandboxID)])
        ])
        try JSONFile.write(bundle, to: directory + "/config.json", durable: false)
        try Files.write([], to: directory + "/log", mode: 0o600)
    }
}

extension RuntimeEngine {
    /// Makes what a container's standard streams are connected to; its shim opens them.
    ///
    /// Martlet's shim writes the log itself. For another, whose pipes somebody has to read whether the runtime runs or
    /// not, a process for the log is started.
    func makeStreams(_ record: ContainerRecord) throws -> AddedProcess.Streams {
        var streams = AddedProcess.Streams(terminal: record.config.tty)
        if record.config.stdin {
            streams.input = self.inputPipe(record.id)
            try Files.makeFIFO(streams.input)
        }
        guard !record.logPath.isEmpty else { return streams }
        guard self.configuration.usesForeignShim else {
            streams.output = "cri://\(record.logPath)?attach=\(self.attachSocket(record.id))"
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
        let bundle = self.paths.bundle(id)
        return (bundle + "/stdout", bundle + "/stderr")
    }

    private func startLog(_ record: ContainerRecord, _ streams: AddedProcess.Streams) throws {
        var arguments = ["-id", record.id, "-stdout", streams.output, "-log-path", record.logPath]
        arguments += ["-attach", self.attachSocket(record.id)]
        if !streams.error.isEmpty { arguments += ["-stderr", streams.error] }
        let child = Child(path: try self.configuration.findShim(), arguments: arguments + ["log"])
        _ = try ShimCommand.run(child, failure: "log of container \(record.id) did not start")
    }

    /// Ends a log that no shim came to write to: it sees writers come and go.
    func releaseLog(_ id: String) {
        guard self.configuration.usesForeignShim else { return }
        let pipes = self.outputPipes(id)
        // Without a reader there is no log left to end.
        for path in [pipes.output, pipes.error] { _ = try? Descriptor(path: path, [.writeOnly, .nonblocking]) }
    }
}
