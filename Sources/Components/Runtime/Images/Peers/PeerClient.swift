internal import Core
internal import Linux
internal import Logging
internal import Synchronization

/// The part of one pull that goes to other nodes. A node that fails is logged, and is not asked again in this pull.
/// State: `Mutex`.
final class PeerClient: Sendable {
    /// The limit on the nodes that are asked, all at the same time.
    private static let nodesMax = 500

    private struct State {
        /// The nodes that have not failed; nil until they are first needed.
        var connections: [PeerConnection]?
        var lastFailure: String?
        /// The reason why an image that other nodes have was not taken from them.
        var note: String?
        var holders: [ImageDigest: Set<ImagePeer>] = [:]
        var senders: Set<ImagePeer> = []
        var fetchedBytes: Int64 = 0
        /// The nodes whose word for the tag was taken.
        var resolver: String?
    }

    private let settings: ImagePeers
    private let resolvesNames: Bool
    private let clock: any WallClock
    private let logger: Logger
    private let state = Mutex(State())

    /// - Parameter resolvesNames: false if only the registry may say which image a name means.
    init(_ settings: ImagePeers, resolvesNames: Bool, clock: any WallClock, logger: Logger) {
        self.settings = settings
        self.resolvesNames = resolvesNames
        self.clock = clock
        self.logger = logger
    }

    /// Adds to a pull's error why the other nodes did not help, if one of them has the image or may have it.
    func explain(_ error: any Error) -> any Error {
        let note = self.state.withLock { $0.note ?? $0.lastFailure.map { "not all nodes answered: \($0)" } }
        guard var failure = error as? RuntimeError, let note else { return error }
        failure.message = "\(failure); \(note)"
        failure.cause = nil
        return failure
    }

    /// Returns a sentence on what other nodes have contributed to an image; nil if they have contributed nothing.
    func summary(of image: String) -> String? {
        self.state.withLock { state in
            guard !state.senders.isEmpty else { return nil }
            let senders = Self.names(state.senders)
            return "Fetched \(state.fetchedBytes) bytes of image \"\(image)\" from \(senders); "
                + "its name was resolved by \(state.resolver ?? "the registry")"
        }
    }

    /// Asks the nodes which image a name means.
    func resolve(_ reference: ImageReference) async -> ImageSharing.Choice {
        guard self.resolvesNames else { return .nothing }
        let name = reference.digest.map { "\(reference.name)@\($0)" } ?? reference.description
        let offers = await self.search(ImageSearch(name: name)).compactMap { node, answer in
            answer.name.map { ImageSharing.Offer(node: node, name: $0) }
        }
        let choice = self.settings.mode.choose(among: offers, for: reference)
        let note: String? =
            switch choice {
            case .conflict(let nodes):
                "\(Self.names(nodes)) have different images of this name: use a new tag, or remove the outdated one"
            case .nothing where !offers.isEmpty:
                "the image on \(Self.names(offers.map(\.node))) is not trusted: "
                    + "import it on a control plane or a trusted worker"
            case .nothing, .first, .last: nil
            }
        self.state.withLock { $0.note = note }
        return choice
    }

    /// Notes for the summary that the image was pulled by these nodes' word.
    func didResolve(by nodes: [ImagePeer]) {
        self.state.withLock { $0.resolver = Self.names(nodes) }
    }

    /// Logs that an image could not be pulled by these nodes' word, and notes it for `explain`.
    func didFail(toCopy reference: ImageReference, from nodes: [ImagePeer], _ error: any Error) {
        let cause = self.state.withLock { state in
            let cause = state.lastFailure ?? "\(error)"
            state.note = "the image on \(Self.names(nodes)) could not be fetched: \(cause)"
            return cause
        }
        self.logger.warning(
            "failed to copy an image from other nodes",
            metadata: [LogKey.name: "\(reference)", LogKey.error: "\(cause)"]
        )
    }

    /// Asks the nodes which of the blobs they have.
    func locate(_ digests: Set<ImageDigest>) async {
        guard !digests.isEmpty else { return }
        let keys = digests.prefix(ImageSearch.keysMax).map {
            (ImageSearch.key(of: $0, for: self.settings.nodeName), $0)
        }
        for (node, answer) in await self.search(ImageSearch(keys: keys.map(\.0))) {
            let held = Set(answer.keys)
            self.state.withLock { state in
                for (key, digest) in keys where held.contains(key) { state.holders[digest, default: []].insert(node) }
            }
        }
    }

    /// True if a blob that `locate` has looked for must be verified before it is unpacked. Otherwise a worker could
    /// fill the disk with what a few wrong bytes unpack to.
    func distrustsSenders(of digest: ImageDigest) -> Bool {
        self.settings.mode == .strict
            && self.state.withLock { $0.holders[digest] ?? [] }.contains { !$0.isTrusted }
    }

    /// Fetches a manifest or an index from one of the given nodes.
    func manifest(_ digest: ImageDigest, from nodes: [ImagePeer]) async throws -> [UInt8] {
        var bytes: [UInt8] = []
        let isFetched = try await self.fetch(from: Set(nodes)) { connection in
            bytes = try await connection.manifest(digest)
            return Int64(bytes.count)
        }
        guard isFetched else { throw RuntimeError(.unavailable, "no node sent the manifest \(digest)") }
        return bytes
    }

    /// Fetches a blob that `locate` has found into a file; returns false if no node has sent it.
    func blob(_ blob: ImageDescriptor, to file: ArrivingFile) async throws -> Bool {
        try await self.fetch(from: self.state.withLock { $0.holders[blob.digest] ?? [] }) { connection in
            let download = BlobDownload(
                connection,
                blob.digest,
                size: blob.size,
                path: file.path,
                idleTimeout: self.settings.idleTimeout,
                resumes: false,
                clock: self.clock,
                onWrite: file.grow
            )
            try blob.digest.verify(try await download.run())
            return blob.size
        }
    }

    /// Closes all connections.
    func shutdown() async {
        for connection in self.state.withLock({ $0.connections ?? [] }) { await connection.shutdown() }
    }

    /// The names of a few of the nodes, for a message.
    private static func names(_ nodes: some Collection<ImagePeer>) -> String {
        nodes.map(\.name).sorted().prefix(5).joined(separator: ", ") + (nodes.count > 5 ? " and others" : "")
    }

    /// Tries the nodes in random order, which spreads the load, until `body` returns the size of what it has fetched.
    private func fetch(from nodes: Set<ImagePeer>, _ body: (PeerConnection) async throws -> Int64) async throws -> Bool
    {
        for node in nodes.shuffled() {
            guard let connection = self.state.withLock({ $0.connections?.first { $0.node == node } }) else { continue }
            do {
                let bytes = try await body(connection)
                self.state.withLock {
                    $0.senders.insert(node)
                    $0.fetchedBytes += bytes
                }
                return true
            } catch  where !(error is SyscallError) && !Task.isCancelled {
                await self.drop(connection, after: error)
            }
        }
        return false
    }

    private func search(_ search: ImageSearch) async -> [(ImagePeer, ImageSearch.Answer)] {
        let connections = await self.connections()
        return await withTaskGroup(of: (ImagePeer, ImageSearch.Answer).self) { group in
            for connection in connections {
                group.addTask {
                    // No `await` belongs inside the tuple: findings/swift-async-result-stores-dropped.sh.
                    let answer = await self.ask(connection, for: search)
                    return (connection.node, answer)
                }
            }
            return await group.reduce(into: []) { $0.append($1) }
        }
    }

    /// Returns a node's answer, which is empty if the node fails.
    private func ask(_ connection: PeerConnection, for search: ImageSearch) async -> ImageSearch.Answer {
        do {
            return try await connection.search(search)
        } catch {
            await self.drop(connection, after: error)
            return ImageSearch.Answer()
        }
    }

    /// Lists the nodes on the first call. Searches follow one another, so there are no concurrent calls.
    private func connections() async -> [PeerConnection] {
        if let known = self.state.withLock({ $0.connections }) { return known }
        var connections: [PeerConnection] = []
        do {
            connections = try await self.settings.list().prefix(Self.nodesMax).map {
                try PeerConnection(to: $0, settings: self.settings, logger: self.logger)
            }
        } catch {
            self.logger.warning("failed to find the nodes that share images", metadata: [LogKey.error: "\(error)"])
        }
        self.state.withLock { [connections] in $0.connections = connections }
        return connections
    }

    private func drop(_ connection: PeerConnection, after error: any Error) async {
        let isFirst = self.state.withLock { state in
            guard let position = state.connections?.firstIndex(where: { $0 === connection }) else { return false }
            state.connections?.remove(at: position)
            state.lastFailure = "\(connection.node.name): \(error)"
            return true
        }
        await connection.shutdown()
        guard isFirst, !Task.isCancelled else { return }
        self.logger.warning(
            "failed to fetch an image from a node",
            metadata: [LogKey.node: "\(connection.node.name)", LogKey.error: "\(error)"]
        )
    }
}
