internal import Documents
internal import Linux
internal import RPC

/// Support for containerd's shims, which unlike Martlet's need more than the Task service: a bundle for the pod, an
/// event sink, and FIFOs for output, which Martlet's shim program then logs.
enum ForeignShim {
    /// The socket to which such a shim publishes events. The same information is fetched with `Wait` and `State`.
    static func eventSocket(_ paths: RuntimePaths) -> String { paths.state + "/events.sock" }

    /// A server that takes the events and does nothing with them: the shim does not start without one.
    static func eventServer(_ paths: RuntimePaths) -> TTRPCServer {
        let server = TTRPCServer(path: Self.eventSocket(paths))
        server.register(ContainerdEventsTTRPC.EventsService.forward) { _, _ in Google.Empty() }
        return server
    }

    /// Prepares a pod's directory for starting the shim: writes the sandbox ID annotation, by which the shim groups the
    /// pod's containers, and creates the shim's log file.
    static func prepare(_ sandboxID: String, in directory: String) throws {
        let bundle: JSONValue = .object([
            "annotations": .object(["io.kubernetes.cri.sandbox-id": .string(sandboxID)])
        ])
        try JSONFile.write(bundle, to: directory + "/config.json", durable: false)
        try Files.write([], to: directory + "/log", mode: 0o600)
    }
}
