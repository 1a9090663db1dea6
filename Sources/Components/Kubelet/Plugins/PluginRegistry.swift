internal import Core
internal import Linux
internal import Logging
internal import Logs
internal import RPC
internal import Transport

/// Discovers plugins by their sockets in `plugins_registry`, and passes each to the handler for its type.
struct PluginRegistry: Sendable {
    /// The registration handler for one plugin type.
    struct Handler: Sendable {
        /// `CSIPlugin`, `DevicePlugin` or `DRAPlugin`.
        var type: String
        /// Registers a plugin.
        /// - Throws: an error whose text is reported to the plugin.
        var add: @Sendable (_ plugin: PluginRegistration.PluginInfo, _ socket: String) async throws -> Void
        var remove: @Sendable (_ name: String, _ socket: String) async -> Void
    }

    let directory: String
    let handlers: [Handler]
    let clock: any WallClock
    let logger: Logger

    /// The poll interval while a plugin is not registered yet, the same as in Kubernetes.
    private static let interval = Duration.seconds(1)
    private static let timeout = Duration.seconds(30)
    /// The retry interval for a plugin that failed to register.
    private static let retryInterval = Duration.seconds(10)

    /// A socket whose plugin has been queried.
    private struct Known {
        var inode: UInt64
        var answer: Answer
    }

    private enum Answer {
        case taken(type: String, name: String, socket: String)
        /// No handler exists for the plugin's type.
        case unwanted
        /// Registration failed: a dependency, perhaps the API server, was unavailable.
        case failed(retryAt: Instant)

        var isFinal: Bool { if case .failed = self { false } else { true } }
    }

    private struct Scan {
        /// The inode of each socket, by path. A restarted plugin creates a socket with a new inode.
        var sockets: [String: UInt64] = [:]
        /// True if changes to all directories will be reported.
        var isWatched: Bool
    }

    /// Follows the directory until cancelled.
    func run() async {
        var known: [String: Known] = [:]
        await FileWatcher.run(pollInterval: Self.interval, clock: self.clock) { watcher in
            let scan = try? await FileThreads.run { try Self.scan(self.directory, with: watcher) }
            guard let scan else { return false }
            await self.compare(scan.sockets, &known)
            return scan.isWatched && scan.sockets.keys.allSatisfy { known[$0]?.answer.isFinal ?? false }
        }
    }

    /// Lists and watches a directory and those below it. Blocking.
    private static func scan(_ directory: String, with watcher: FileWatcher) throws(SyscallError) -> Scan {
        try Files.makeDirectories(directory, mode: 0o750)
        var scan = Scan(isWatched: watcher.add(directory))
        for name in try Files.names(in: directory) where !name.hasPrefix(".") {
            let path = "\(directory)/\(name)"
            switch Files.kind(of: path) {
            case .directory:
                let below = try Self.scan(path, with: watcher)
                scan.sockets.merge(below.sockets) { first, _ in first }
                scan.isWatched = scan.isWatched && below.isWatched
            case .other: scan.sockets[path] = Files.identity(of: path)?.inode
            default: break
            }
        }
        return scan
    }

    private func compare(_ found: [String: UInt64], _ known: inout [String: Known]) async {
        for (path, old) in known.sorted(by: { $0.key < $1.key }) where found[path] != old.inode {
            known[path] = nil
            guard case .taken(let type, let name, let socket) = old.answer else { continue }
            await self.handlers.first { $0.type == type }?.remove(name, socket)
        }
        for (path, old) in known {
            if case .failed(let retryAt) = old.answer, retryAt <= self.clock.steady() { known[path] = nil }
        }
        for (path, inode) in found.sorted(by: { $0.key < $1.key }) where known[path] == nil {
            do {
                known[path] = Known(inode: inode, answer: try await self.register(path))
                self.logger.succeeded(to: "get plugin info", path)
            } catch {
                // The next scan tries again, because the plugin may not be listening yet.
                self.logger.failed(to: "get plugin info", path, cause: error, logAfter: .seconds(10))
            }
        }
    }

    /// Queries the plugin behind a socket, passes it to its handler, and notifies it of the result.
    private func register(_ path: String) async throws -> Answer {
        let http = try HTTPClient(endpoint: .unix(path: path), logger: self.logger)
        return try await http.shuttingDown { try await self.register(path, GRPCClient(http: http)) }
    }

    private func register(_ path: String, _ rpc: GRPCClient) async throws -> Answer {
        typealias Service = PluginRegistration.RegistrationService
        let info = try await rpc.call(Service.getInfo, PluginRegistration.InfoRequest(), timeout: Self.timeout)
        var answer = Answer.unwanted
        var failure: String?
        if let handler = self.handlers.first(where: { $0.type == info.type }) {
            do {
                let socket = info.endpoint.isEmpty ? path : info.endpoint
                try await handler.add(info, socket)
                answer = .taken(type: info.type, name: info.name, socket: socket)
            } catch {
                answer = .failed(retryAt: self.clock.steady() + Self.retryInterval)
                failure = "\(error)"
            }
        } else {
            failure = "no handler registered for plugin type: \(info.type) at socket \(path)"
        }
        if let failure {
            self.logger.warning(
                "failed to register plugin",
                metadata: [LogKey.path: "\(path)", LogKey.error: "\(failure)"]
            )
        }
        let status = PluginRegistration.RegistrationStatus {
            $0.pluginRegistered = failure == nil
            $0.error = failure ?? ""
        }
        _ = try await rpc.call(Service.notifyRegistrationStatus, status, timeout: Self.timeout)
        return answer
    }
}
