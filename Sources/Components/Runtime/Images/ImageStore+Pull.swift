internal import Linux
package import Logging

extension ImageStore {
    private static let layersAtATime = 3

    /// The places that a pull fetches from.
    private struct Sources {
        let registry: RegistryClient
        let peers: PeerClient?
        /// Reads the documents that come from them.
        let inspector: ImageInspector

        func blob(_ blob: ImageDescriptor, to file: ArrivingFile) async throws {
            if try await self.peers?.blob(blob, to: file) == true { return }
            do {
                try await self.registry.blob(blob.digest, size: blob.size, to: file.path, onWrite: file.grow)
            } catch let error as RuntimeError where error.code == .notFound && blob.urls?.isEmpty == false {
                let reason = "the image keeps that layer at `urls` of its own, which Martlet does not ask"
                let remedy = "copy the image with its layers, as with `crane copy --allow-nondistributable-artifacts`"
                throw RuntimeError(.failedPrecondition, "\(error); \(reason): \(remedy)")
            }
        }
    }

    /// Pulls an image from its registry. Blobs that are already in the store are not fetched again, and the image
    /// becomes visible once it is complete and unpacked. Concurrent pulls fetch and unpack shared content only once.
    /// - Parameter hosts: the hosts that serve each registry's images.
    package func pull(
        _ name: String,
        from hosts: RegistryHosts = RegistryHosts(),
        credentials: RegistryCredentials? = nil,
        logger: Logger
    ) async throws -> ImageRecord {
        try await self.pull(name, from: hosts, credentials: credentials, peers: nil, logger: logger)
    }

    /// Pulls an image, and takes what it can from other nodes.
    func pull(
        _ name: String,
        from hosts: RegistryHosts,
        credentials: RegistryCredentials?,
        peers: PeerClient?,
        logger: Logger
    ) async throws -> ImageRecord {
        guard let reference = ImageReference(name) else {
            throw RuntimeError(.invalidArgument, "\(name) is not a valid image reference")
        }
        let client = RegistryClient(
            reference,
            hosts: try hosts.find(for: reference.registry),
            credentials: credentials,
            clock: self.clock,
            logger: logger
        )
        let sources = Sources(registry: client, peers: peers, inspector: ImageInspector(self.workers))
        let result: Result<ImageRecord, any Error>
        do {
            result = .success(try await self.ingest { try await self.pullAgainIfSwept(reference, sources) })
        } catch {
            result = .failure(peers?.explain(error) ?? error)
        }
        await Self.stop(sources.inspector)
        try? await BlockingWork.run { self.workers.stopSpare() }
        await client.shutdown()
        await peers?.shutdown()
        return try result.get()
    }

    private static func stop(_ inspector: ImageInspector) async {
        try? await BlockingWork.run { inspector.stop() }
    }

    private func pullAgainIfSwept(_ reference: ImageReference, _ sources: Sources) async throws -> ImageRecord {
        // The workers start while the registry is asked. A name that is known mostly has no new layer to unpack.
        // A failure is ignored here, since the first use of a worker starts one again and throws.
        async let _ = BlockingWork.run {
            try sources.inspector.prepare()
            if try self.find(reference.description) == nil { try self.workers.startSpare() }
        }
        do {
            return try await self.pull(reference, sources)
        } catch let error as RuntimeError where error.code == .aborted {
            return try await self.pull(reference, sources)
        }
    }

    /// Resolves the name by the word of other nodes or of the registry, in the order that `ImageSharing` chooses.
    private func pull(_ reference: ImageReference, _ sources: Sources) async throws -> ImageRecord {
        let choice = await sources.peers?.resolve(reference)
        let registry = sources.registry
        if case .first(let digest, let nodes) = choice,
            let image = try await self.copy(reference, as: digest, from: nodes, sources)
        {
            return image
        }
        let outer: [UInt8]
        do {
            // The registry is asked even for a manifest that is in the store, since its answer is the pod's permission.
            outer = try await registry.manifest(reference.remoteName)
        } catch {
            guard case .last(let digest, let nodes) = choice, !Task.isCancelled,
                let image = try await self.copy(reference, as: digest, from: nodes, sources)
            else { throw error }
            return image
        }
        let origin: Origin = registry.isAnonymous ? .registry : .privateRegistry
        return try await self.pull(reference, outer: outer, origin: origin, sources) {
            try await registry.manifest($0.description)
        }
    }

    /// Pulls the image that other nodes have under a name; returns nil if that fails through a fault of theirs.
    private func copy(
        _ reference: ImageReference,
        as digest: ImageDigest,
        from nodes: [ImagePeer],
        _ sources: Sources
    ) async throws -> ImageRecord? {
        guard let peers = sources.peers else { return nil }
        do {
            let outer = try await peers.manifest(digest, from: nodes)
            let image = try await self.pull(reference, outer: outer, origin: .node, sources) {
                try await peers.manifest($0, from: nodes)
            }
            peers.didResolve(by: nodes)
            return image
        } catch let error as RuntimeError where error.code == .aborted || error.code == .exhausted {
            throw error
        } catch  where !(error is SyscallError) && !Task.isCancelled {
            peers.didFail(toCopy: reference, from: nodes, error)
            return nil
        }
    }

    /// Pulls the image that a manifest or an index describes.
    /// - Parameter fetchManifest: fetches and verifies a manifest that an index refers to.
    private func pull(
        _ reference: ImageReference,
        outer document: [UInt8],
        origin: Origin,
        _ sources: Sources,
        fetchManifest: (ImageDigest) async throws -> [UInt8]
    ) async throws -> ImageRecord {
        let outer = try await self.storeManifest(document)
        var digest = outer
        var manifest = try await self.manifest(digest, sources)
        for _ in 0..<ImageLimits.indexesMax where manifest.manifests != nil {
            let variant = try manifest.variantForThisMachine(of: "\(reference)")
            digest = try await self.storeManifest(try await fetchManifest(variant.digest))
            manifest = try await self.manifest(digest, sources)
        }
        try manifest.checkIsImage("\(reference)")
        guard let config = manifest.config, let layers = manifest.layers else {
            throw RuntimeError(.corrupt, "\(reference): manifest \(digest) has no configuration or no layers")
        }
        let first = try self.firstManifest(of: config.digest, besides: digest)
        let blobs = first == nil ? [config] + layers : []
        try self.checkRoom(for: blobs)
        await sources.peers?.locate(Set(blobs.map(\.digest).filter { !self.content.contains($0) }))
        _ = try await self.fetch(config, sources)
        let inner = digest
        let tags = reference.tagged.map { [$0] } ?? []
        let parts = try await BlockingWork.run { [manifest] in
            var parts = try ImageParts(manifest: inner, known: manifest, in: self.content, inspector: sources.inspector)
            parts.firstManifest = first
            return parts
        }
        async let _ = Self.stop(sources.inspector)
        let wanted = first == nil ? Array(zip(layers, parts.layers)) : []
        try await withThrowingTaskGroup(of: Void.self) { group in
            for position in wanted.indices {
                if position >= Self.layersAtATime { try await group.next() }
                group.addTask { try await self.install(wanted[...position], sources) }
            }
            try await group.waitForAll()
        }
        return try await BlockingWork.run {
            try self.register(
                parts,
                tags: reference.digest == nil ? tags : [],
                digests: ["\(reference.name)@\(outer)"],
                indexDigest: outer == inner ? nil : outer,
                origin: origin
            )
        }
    }

    /// Returns the other manifest by which the store has the whole image. The layers of a twin are not fetched: nothing
    /// would check them, and no garbage collection could remove them while the image is pinned or in use.
    private func firstManifest(of id: ImageDigest, besides manifest: ImageDigest) throws -> ImageDigest? {
        guard let first = try self.firstRecord(id.description), first.id == id else { return nil }
        return first.manifest != manifest && self.hasContent(of: first) ? first.manifest : nil
    }

    private func manifest(_ digest: ImageDigest, _ sources: Sources) async throws -> ImageManifest {
        try await BlockingWork.run { try sources.inspector.manifest(digest, in: self.content) }
    }

    private func storeManifest(_ bytes: [UInt8]) async throws -> ImageDigest {
        // The write is serialized, because concurrent pulls would write the same file.
        try await self.withLock(ImageDigest(of: bytes).description) {
            try await BlockingWork.run { try self.content.store(bytes) }
        }
    }

    /// Runs `body` while holding the lock for `key`, unless the caller was cancelled meanwhile. It checks first whether
    /// its work is still needed, so that work that many pulls want at once is done only once.
    private func withLock<Result>(_ key: String, _ body: () async throws -> Result) async throws -> Result {
        try await self.turns.with(key) {
            try Task.checkCancellation()
            return try await body()
        }
    }

    /// Throws if the missing blobs do not fit, before their download fills the disk in vain.
    private func checkRoom(for descriptors: [ImageDescriptor]) throws {
        var seen: Set<ImageDigest> = []
        let missing = descriptors.filter { seen.insert($0.digest).inserted && !self.content.contains($0.digest) }
        let bytes = missing.reduce(0) { $0 + $1.size }
        if bytes > 0 { try self.room.check(bytes: bytes, for: "the image") }
    }

    /// Fetches and unpacks the last of the given layers, and puts it in place after the layers below it. Each layer is
    /// fetched by the first task that needs it.
    private func install(
        _ layers: ArraySlice<(ImageDescriptor, LayerStore.Layer)>,
        _ sources: Sources
    ) async throws {
        guard let (descriptor, layer) = layers.last else { return }
        try await self.withLock(layer.name) {
            let isThere = self.layers.contains(layer)
            let unpacked = try await self.fetch(descriptor, unpacking: isThere ? nil : layer, sources)
            guard !isThere else { return }
            do {
                try await self.install(layers.dropLast(), sources)
            } catch {
                if let unpacked { self.layers.discard(unpacked) }
                throw error
            }
            guard let unpacked else {
                // The content was there before, or could not be unpacked while it came.
                return try await ImageWorkers.run { try self.layers.unpack(layer, cancellation: $0) }
            }
            try await BlockingWork.run { try self.layers.place(unpacked, as: layer) }
        }
    }

    /// Fetches a blob unless it is in the store. A given `layer` is unpacked during the download and returned.
    private func fetch(
        _ descriptor: ImageDescriptor,
        unpacking layer: LayerStore.Layer? = nil,
        _ sources: Sources
    ) async throws -> LayerStore.Unpacked? {
        try await self.withLock(descriptor.digest.description) {
            // Another pull may have fetched it meanwhile.
            guard !self.content.contains(descriptor.digest) else { return nil }
            let file = try ArrivingFile(path: "\(self.paths.ingest)/blob-\(RandomID.make())")
            defer { try? Files.remove(file.path) }
            let mustWait = sources.peers?.distrustsSenders(of: descriptor.digest) == true
            async let unpacking = self.unpack(mustWait ? nil : layer, from: file)
            do {
                try await sources.blob(descriptor, to: file)
            } catch {
                file.finish(isWhole: false)
                throw error
            }
            file.finish(isWhole: true)
            let unpacked = await unpacking
            try await BlockingWork.run {
                // Unpacking has already synced the file system.
                _ = try self.content.adopt(
                    file: file.path,
                    of: descriptor.digest,
                    expecting: descriptor.digest,
                    isDurable: unpacked != nil
                )
            }
            return unpacked
        }
    }

    /// Unpacks a layer during its download; nil if that fails or must wait, which is left for afterwards.
    private func unpack(_ layer: LayerStore.Layer?, from file: ArrivingFile) async -> LayerStore.Unpacked? {
        guard let layer else { return nil }
        return try? await ImageWorkers.runDuringDownload {
            try self.layers.extract(layer, cancellation: $0, read: file.read)
        }
    }
}
