internal import Core
package import Linux

extension ImageStore {
    /// The source of an import's image files.
    private struct Source {
        let files: ImageFiles
        /// True if the files may be moved, because they were unpacked here.
        let isOwn: Bool
        /// For images that the source does not name.
        let name: String?
        let inspector: ImageInspector
    }

    /// Imports the images of an OCI layout (a directory, or an archive of one) or of a `docker save` archive, and
    /// returns them. Images that the file does not name get `name`, if given.
    ///
    /// The images are pinned, because a garbage-collected image must be pulled again and no registry may have these.
    /// - Parameter didRead: called again and again with the number of an archive's bytes that have been read.
    package func importImages(
        from path: String,
        name: String? = nil,
        didRead: @escaping @Sendable (Int) -> Void = { _ in }
    ) async throws -> [ImageRecord] {
        try await self.ingest {
            try await BlockingWork.run {
                guard let kind = Files.kind(of: path) else { throw RuntimeError(.notFound, "\(path) does not exist") }
                let inspector = ImageInspector(self.workers)
                try inspector.prepare()
                guard kind != .directory else {
                    let files = try ImageFiles(path)
                    return try self.importAll(Source(files: files, isOwn: false, name: name, inspector: inspector))
                }
                let temporary = "\(self.paths.ingest)/import-\(RandomID.make())"
                try Files.makeDirectories(temporary, mode: 0o700)
                defer { try? Files.removeTree(temporary) }
                try self.unpackArchive(path, to: temporary, didRead: didRead)
                let files = try ImageFiles(temporary)
                return try self.importAll(Source(files: files, isOwn: true, name: name, inspector: inspector))
            }
        }
    }

    /// Returns an empty file on the store's disk. It has no name, and is gone when it is closed. Blocks.
    package func makeTemporaryFile() throws -> Descriptor {
        let path = "\(self.paths.ingest)/input-\(RandomID.make())"
        defer { try? Files.remove(path) }
        return try Descriptor(path: path, [.readWrite, .create, .exclusive])
    }

    private func importAll(_ source: Source) throws -> [ImageRecord] {
        let images = try self.importEach(source)
        // An image with several names was imported once per name, and its last record has all of them.
        return images.indices.filter { position in
            !images[(position + 1)...].contains { $0.id == images[position].id }
        }.map { images[$0] }
    }

    private func importEach(_ source: Source) throws -> [ImageRecord] {
        if source.files.contains("index.json") { return try self.importLayout(source) }
        guard source.files.contains("manifest.json") else {
            throw RuntimeError(.invalidArgument, "neither an OCI layout nor a docker archive: index.json is missing")
        }
        let bytes = try source.files.read("manifest.json")
        let entries = try source.inspector.read(DockerArchiveManifest.self, from: bytes, "manifest.json").entries
        guard !entries.isEmpty else { throw RuntimeError(.notFound, "manifest.json lists no image") }
        // A layer that several images share is read only once.
        var layers: [String: ImageDescriptor] = [:]
        return try entries.map { entry in
            for name in entry.layers where layers[name] == nil { layers[name] = try self.takeLayer(name, from: source) }
            return try self.importDocker(entry, layers: entry.layers.compactMap { layers[$0] }, from: source)
        }
    }

    // MARK: OCI layout

    private func importLayout(_ source: Source) throws -> [ImageRecord] {
        let bytes = try source.files.read("index.json")
        let index = try source.inspector.read(ImageManifest.self, from: bytes, "index.json")
        let today = String(TimeText.encode(seconds: SystemWallClock().now().secondsSinceEpoch).prefix { $0 != "T" })
        let wanted = Self.bestVariants(in: index) { $0.imageName(given: source.name, today: today) }
        guard !wanted.isEmpty else {
            throw RuntimeError(.notFound, "no image for \(ImagePlatform.current.architecture) in the layout")
        }
        return try wanted.map { descriptor in
            var references: [ImageReference] = []
            if let given = descriptor.imageName(given: source.name, today: today) {
                guard let reference = ImageReference(given) else {
                    throw RuntimeError(.invalidArgument, "\(given) is not a valid image reference")
                }
                references = [reference]
            }
            let digest = try self.take(descriptor.digest, from: source)
            let manifest = try self.resolve(digest, inspector: source.inspector) { _ = try self.take($0, from: source) }
            return try self.register(
                ImageParts(manifest: manifest, in: self.content, inspector: source.inspector),
                tags: references.compactMap(\.tagged),
                digests: references.map { "\($0.name)@\(digest)" },
                indexDigest: digest == manifest ? nil : digest,
                origin: .archive
            )
        }
    }

    /// Returns the entries of a layout that run on this machine, except those that share their name with a better one.
    private static func bestVariants(in index: ImageManifest, name: (ImageDescriptor) -> String?) -> [ImageDescriptor] {
        let candidates = (index.manifests ?? []).compactMap { descriptor in
            let rank: Int? = if let platform = descriptor.platform { platform.rank(on: .current) } else { 0 }
            return rank.map { (descriptor: descriptor, name: name(descriptor) ?? "", rank: $0) }
        }
        let best = Dictionary(candidates.map { ($0.name, $0.rank) }, uniquingKeysWith: min)
        return candidates.filter { best[$0.name] == $0.rank }.map { $0.descriptor }
    }

    /// Resolves an index or manifest to the manifest for this machine.
    /// - Parameter take: puts each blob that it refers to into the store, or throws.
    func resolve(_ outer: ImageDigest, inspector: ImageInspector, take: (ImageDigest) throws -> Void) throws
        -> ImageDigest
    {
        var digest = outer
        for _ in 0..<ImageLimits.indexesMax {
            let manifest = try inspector.manifest(digest, in: self.content)
            guard manifest.manifests != nil else {
                for part in [manifest.config].compactMap({ $0 }) + (manifest.layers ?? []) { try take(part.digest) }
                return digest
            }
            digest = try manifest.variantForThisMachine(of: "index \(digest)").digest
            try take(digest)
        }
        throw RuntimeError(.corrupt, "image index \(outer) is nested too deeply")
    }

    private func take(_ digest: ImageDigest, from source: Source) throws -> ImageDigest {
        if self.content.contains(digest) { return digest }
        let file = try source.files.open("blobs/sha256/\(digest.hex)")
        return try self.adopt(file, expecting: digest, isOwn: source.isOwn)
    }

    private func adopt(_ file: Descriptor, expecting digest: ImageDigest?, isOwn: Bool) throws -> ImageDigest {
        // The path is that of the file itself, whatever links led to it.
        if isOwn, let path = file.path { return try self.content.adopt(file: path, expecting: digest) }
        let copy = "\(self.paths.ingest)/blob-\(RandomID.make())"
        defer { try? Files.remove(copy) }
        try Self.copy(file, to: copy)
        return try self.content.adopt(file: copy, expecting: digest)
    }

    // MARK: docker archive

    private func takeLayer(_ name: String, from source: Source) throws -> ImageDescriptor {
        let file = try source.files.open(name)
        let size = try file.size()
        // The file is copied, not moved, because two layers of one archive may be links to the same file.
        let digest = try self.adopt(file, expecting: nil, isOwn: false)
        return ImageDescriptor(mediaType: "application/vnd.oci.image.layer.v1.tar", digest: digest, size: size)
    }

    private func importDocker(_ entry: DockerArchiveManifest.Entry, layers: [ImageDescriptor], from source: Source)
        throws -> ImageRecord
    {
        let config = try self.content.store(try source.files.read(entry.config))
        let manifest = ImageManifest(
            schemaVersion: 2,
            mediaType: "application/vnd.oci.image.manifest.v1+json",
            config: ImageDescriptor(
                mediaType: "application/vnd.oci.image.config.v1+json",
                digest: config,
                size: Int64(try self.content.read(config).count)
            ),
            layers: layers
        )
        let digest = try self.content.store(try JSONFile.encode(manifest))
        let names = entry.tags.flatMap { $0.isEmpty ? nil : $0 } ?? source.name.map { [$0] } ?? []
        let references = try names.map { text in
            guard let reference = ImageReference(text) else {
                throw RuntimeError(.invalidArgument, "\(text) is no image name")
            }
            return reference
        }
        return try self.register(
            ImageParts(manifest: digest, in: self.content, inspector: source.inspector),
            tags: references.compactMap(\.tagged),
            digests: Set(references.map(\.name)).sorted().map { "\($0)@\(digest)" },
            origin: .archive
        )
    }

    // MARK: files

    private func unpackArchive(_ path: String, to directory: String, didRead: (Int) -> Void) throws {
        let input = try Descriptor(path: path, [.readOnly])
        let unpacking = WorkerJob.Unpacking(kind: .imageArchive, name: path, directory: directory)
        var total = 0
        _ = try self.workers.unpack(unpacking, returning: Int.self) { buffer in
            let count = try input.read(into: buffer)
            total += count
            didRead(total)
            return count
        }
    }

    private static func copy(_ input: Descriptor, to target: String) throws {
        let output = try Descriptor(path: target, [.writeOnly, .create, .exclusive])
        let buffer = UnsafeMutableRawBufferPointer.allocate(byteCount: 256 << 10, alignment: 16)
        defer { buffer.deallocate() }
        while true {
            let count = try input.read(into: buffer)
            if count == 0 { return }
            try output.writeAll(UnsafeRawBufferPointer(rebasing: buffer[..<count]))
        }
    }
}
