internal import Core
internal import Documents
internal import Linux
internal import NIOCore
internal import NIOPosix
internal import RPC
internal import Transport

/// The shims of the pods: starts them, and finds them again after a restart by the address in the pod's directory.
actor ShimTable {
    static let namespace = "k8s.io"
    /// The connect errors that mean that nobody listens any more.
    private static let goneErrors = [ErrorNumber.connectionRefused, ErrorNumber.noEntry]

    private let program: String
    private let isForeign: Bool
    private let paths: RuntimePaths
    private let instance: String
    private let clock: any WallClock
    private var clients: [String: TTRPCClient] = [:]

    /// - Parameter isForeign: whether the program is not Martlet's own; see `ForeignShim`.
    init(program: String, isForeign: Bool, paths: RuntimePaths, instance: String, clock: any WallClock) {
        self.program = program
        self.isForeign = isForeign
        self.paths = paths
        self.instance = instance
        self.clock = clock
    }

    /// The shim of a pod, started if there is none.
    func start(_ sandboxID: String) async throws -> TTRPCClient {
        if let client = self.clients[sandboxID] { return client }
        if self.isForeign { try ForeignShim.prepare(sandboxID, in: self.paths.sandbox(sandboxID)) }
        var child = Child(
            path: self.program,
            arguments: ["-namespace", Self.namespace, "-id", sandboxID, "-address", self.instance, "start"],
            environment: [
                "MARTLET_SHIM_SOCKET_DIRECTORY=\(self.paths.sockets)",
                "PATH=/usr/local/sbin:/usr/sbin:/usr/bin:/sbin:/bin",
                "MAX_SHIM_VERSION=2",
            ] + (self.isForeign ? ["TTRPC_ADDRESS=\(ForeignShim.eventSocket(self.paths))"] : []),
            directory: self.paths.sandbox(sandboxID)
        )
        // Containers inherit from their shim, and the node offers them all of its CPUs.
        child.resetsScheduling = true
        let address = try await BlockingWork.run { [child] in
            try ShimCommand.run(child, failure: "shim of sandbox \(sandboxID) did not start")
        }
        return self.connect(sandboxID, to: try Self.socket(String(decoding: address, as: UTF8.self), of: sandboxID))
    }

    /// Returns the client for a pod's shim, if one was started. Only the first call shows whether the shim is alive.
    func find(_ sandboxID: String) throws -> TTRPCClient {
        if let client = self.clients[sandboxID] { return client }
        return self.connect(sandboxID, to: try self.socket(sandboxID))
    }

    private func socket(_ sandboxID: String) throws -> String {
        guard let address = Files.line(self.addressFile(sandboxID)) else {
            throw RuntimeError(.notFound, "sandbox \(sandboxID) has no shim")
        }
        return try Self.socket(address, of: sandboxID)
    }

    private func addressFile(_ sandboxID: String) -> String { self.paths.sandbox(sandboxID) + "/address" }

    /// Opens an idle connection to the pod's shim, which closes when the shim exits. Returns nil if the shim is gone,
    /// and waits for a shim that is slow (on a busy or suspended machine).
    /// - Throws: when the task is cancelled.
    func contact(_ sandboxID: String) async throws -> (any Channel)? {
        while let path = try? self.socket(sandboxID) {
            do {
                return try await ClientBootstrap(group: TransportLoops.shared).connect(unixDomainSocketPath: path).get()
            } catch let error as IOError where Self.goneErrors.contains(error.errnoCode) {
                return nil
            } catch {
                try await self.clock.sleep(for: .seconds(1))
            }
        }
        return nil
    }

    /// True if the pod's shim is gone. False also if the task is cancelled before that is known.
    func isGone(_ sandboxID: String) async -> Bool {
        do {
            guard let contact = try await self.contact(sandboxID) else { return true }
            try await contact.close().get()
        } catch {}
        return false
    }

    /// Ends the shim, now that its last container is gone; one that is dead already is no error.
    func stop(_ sandboxID: String) async {
        guard let client = try? self.find(sandboxID) else { return }
        self.clients[sandboxID] = nil
        let request = ShimTask.ShutdownRequest {
            $0.id = sandboxID
            $0.now = true
        }
        do {
            _ = try await client.call(ShimTask.TaskService.shutdown, request, timeout: .seconds(5))
        } catch let error as GRPCStatus where error.code == .deadlineExceeded {
            // The shim is killed, because nothing could stop it once its address is removed below.
            self.kill(sandboxID)
        } catch {}
        await client.shutdown()
        // One that was killed leaves its socket.
        if let path = try? self.socket(sandboxID) { try? Files.remove(path) }
        try? Files.remove(self.addressFile(sandboxID))
    }

    private func kill(_ sandboxID: String) {
        try? self.pid(sandboxID).flatMap { try ProcessHandle(pid: $0) }?.signal(Signal.kill)
    }

    /// The PID of a pod's shim; nil if the shim is gone, or is another kind that records none.
    nonisolated func pid(_ sandboxID: String) -> Int32? {
        let directory = self.paths.sandbox(sandboxID)
        guard let pid = Files.line(directory + "/shim.pid").flatMap({ Int32($0) }),
            // The PID may have been reused by another process, which would have another working directory.
            let own = Files.identity(of: directory), let found = Files.identity(of: "/proc/\(pid)/cwd"), own == found
        else { return nil }
        return pid
    }

    private func connect(_ sandboxID: String, to path: String) -> TTRPCClient {
        let client = TTRPCClient(path: path, metadata: ["containerd-namespace-ttrpc": Self.namespace])
        self.clients[sandboxID] = client
        return client
    }

    /// The socket in a plain address, or in containerd's newer JSON with an address in it.
    private static func socket(_ address: String, of sandboxID: String) throws -> String {
        var text = address.split(separator: "\n").last.map(String.init) ?? ""
        if text.hasPrefix("{") {
            let value = try? JSONFile.decode(JSONValue.self, from: Array(text.utf8), "address")
            text = value?["address"]?.string ?? ""
        }
        guard text.hasPrefix("unix://") else {
            throw RuntimeError(.internal, "shim of sandbox \(sandboxID) has an unusable address \(address)")
        }
        return String(text.dropFirst(7))
    }
}
