internal import Core
internal import Linux
internal import Logging

/// Fetches an image's parts from a list of hosts, trying them in order until one succeeds.
final class RegistryClient: Sendable {
    private let connections: [RegistryConnection]
    private let reference: ImageReference
    private let clock: any WallClock
    private let logger: Logger

    init(
        _ reference: ImageReference,
        hosts: [RegistryHost],
        credentials: RegistryCredentials?,
        clock: any WallClock,
        logger: Logger
    ) {
        self.connections = hosts.map { host in
            var name = reference
            name.repository = host.rewrites.compactMap { $0.apply(to: reference.repository) }.first ?? name.repository
            // A pod's login is meant for the registry, which comes last, and is of no use at a mirror that has its own.
            let isMirror = host.root != hosts.last?.root
            let login = isMirror ? host.credentials ?? credentials : credentials ?? host.credentials
            return RegistryConnection(host, name, credentials: login, clock: clock, logger: logger)
        }
        self.reference = reference
        self.clock = clock
        self.logger = logger
    }

    /// True if neither the pod nor the node's settings supply anything that a host could take for credentials.
    var isAnonymous: Bool {
        self.connections.allSatisfy { $0.credentials == nil && $0.host.headers.isEmpty && !$0.host.hasCertificate }
    }

    /// A manifest or index, by tag or digest; the bytes have been checked against the digest if it is one.
    func manifest(_ name: String) async throws -> [UInt8] {
        try await self.first(ImageDigest(name) == nil ? .resolve : .pull) { try await $0.manifest(name) }
    }

    /// Fetches a blob into a file. If a host sends the wrong content, the download restarts from the next host.
    /// - Parameter onWrite: called whenever more data has been written to the file.
    func blob(
        _ digest: ImageDigest,
        size: Int64,
        to path: String,
        onWrite: @escaping @Sendable () -> Void
    ) async throws {
        try await self.first(.pull) { connection in
            let download = BlobDownload(connection, digest, size: size, path: path, clock: self.clock, onWrite: onWrite)
            try digest.verify(try await download.run())
        }
    }

    /// Closes all connections.
    func shutdown() async {
        for connection in self.connections { await connection.shutdown() }
    }

    /// Tries the capable hosts in order. Throws the last failure, which is the registry's own, and logs the others.
    private func first<Value>(
        _ capability: RegistryHost.Capability,
        _ body: (RegistryConnection) async throws -> Value
    ) async throws -> Value {
        let able = self.connections.filter { $0.host.capabilities.contains(capability) }
        for (position, connection) in able.enumerated() {
            do {
                return try await body(connection)
            } catch {
                let failure = connection.failure(at: connection.host.root, error)
                // The next host does not help against a full disk.
                guard position + 1 < able.count, !(error is SyscallError), !Task.isCancelled else { throw failure }
                self.logger.warning(
                    "registry host failed, trying the next",
                    metadata: ["host": "\(connection.host.root.origin)", "error": "\(failure)"]
                )
            }
        }
        throw RuntimeError(
            .failedPrecondition,
            "\(self.reference): no registry host has the \(capability.rawValue) capability"
        )
    }
}
