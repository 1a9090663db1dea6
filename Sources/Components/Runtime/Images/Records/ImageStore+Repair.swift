internal import Linux
internal import Logging

extension ImageStore {
    /// Changes the images' records under the lock of all processes, and repairs those that are damaged. Blocks.
    func change(_ body: (inout ImageIndex) throws -> Void) throws {
        let lock = try Descriptor(path: self.paths.lock, [.readWrite, .create])
        defer { withExtendedLifetime(lock) {} }
        try lock.lockWaiting()
        var inventory = try self.records.scan()
        for (path, reason) in inventory.damage {
            self.logger.warning(
                "repairing a damaged record of images",
                metadata: [LogKey.path: "\(path)", LogKey.error: "\(reason)"]
            )
        }
        if !inventory.lost.isEmpty { try self.rebuildLostRecords(in: &inventory) }
        var index = inventory.index
        try body(&index)
        try self.records.save(index, over: inventory)
    }

    /// Finds the images that have no readable record by their manifests. They have no names until they are pulled or
    /// imported again, and are not shared, since they may be private.
    private func rebuildLostRecords(in inventory: inout ImageRecordFiles.Inventory) throws {
        let inspector = ImageInspector(self.workers)
        let known = Set(inventory.index.records.flatMap { [$0.id, $0.manifest] })
        for digest in try self.content.documents() where !known.contains(digest) {
            let parts: ImageParts
            do {
                parts = try ImageParts(manifest: digest, in: self.content, inspector: inspector)
            } catch let error as RuntimeError where [.corrupt, .notFound, .failedPrecondition].contains(error.code) {
                // Configurations and indexes are documents, too. After other errors the damaged record must stay.
                continue
            }
            guard inventory.lost.contains(parts.config), inventory.index[parts.config] == nil,
                parts.blobs.allSatisfy(self.content.contains), parts.layers.allSatisfy(self.layers.contains)
            else { continue }
            inventory.index.insert(try self.makeRecord(of: parts))
            self.logger.warning("rebuilt an image's record without its names", metadata: ["image": "\(parts.config)"])
        }
    }

    /// Repairs the images whose configuration or layers are missing or damaged. One that cannot be unpacked again is
    /// removed, so that the kubelet pulls it anew. Blocks.
    func repair() throws {
        let atWork = try self.beginIngest()
        defer { withExtendedLifetime(atWork) {} }
        var images: [ImageRecord] = []
        try self.change { images = $0.images }
        for image in images where try !self.isUsable(image) {
            do {
                let inspector = ImageInspector(self.workers)
                let parts = try ImageParts(manifest: image.manifest, in: self.content, inspector: inspector)
                _ = try self.register(parts, tags: [], digests: [], origin: .store)
                self.logger.warning("unpacked a damaged image again", metadata: ["image": "\(image.id)"])
            } catch let error as RuntimeError where error.code == .corrupt || error.code == .notFound {
                try self.change { $0.remove(image.id.description) }
                self.logger.error(
                    "removed a damaged image",
                    metadata: ["image": "\(image.id)", "tags": "\(image.tags)", LogKey.error: "\(error)"]
                )
            }
        }
    }

    /// True if containers can be made of an image. Its damaged documents are removed, or a pull would not fetch them.
    private func isUsable(_ image: ImageRecord) throws -> Bool {
        for digest in [image.manifest, image.id] where self.content.contains(digest) {
            let path = self.paths.blob(digest)
            if try ImageDigest(ofFile: path) != digest { try Files.remove(path) }
        }
        return self.content.contains(image.id) && self.layerDirectories(image).allSatisfy(Files.exists)
    }
}
