internal import Linux

extension ImageStore {
    /// Returns the IDs of the images from which the node's containers were made, running or not. Blocks.
    package func imagesInUse() throws -> Set<String> { Set(try Self.containers(beside: self.paths).map(\.imageID)) }

    /// Removes the images that no container uses, and returns them. Blocks.
    /// - Parameter includingTagged: false to remove only those that have no tag.
    package func prune(includingTagged: Bool) throws -> [ImageRecord] {
        var removed: [ImageRecord] = []
        var containers: [ContainerRecord] = []
        try self.change { index in
            containers = try Self.containers(beside: self.paths)
            let used = Set(containers.map(\.imageID))
            removed = index.images.filter { !used.contains($0.id.description) && (includingTagged || $0.tags.isEmpty) }
            for image in removed { index.remove(image.id.description) }
        }
        try self.sweep(layersInUse: Set(containers.flatMap(\.layers)))
        return removed
    }

    /// Reads the records of the containers of the runtime in whose root a store lies.
    static func containers(beside paths: ImagePaths) throws -> [ContainerRecord] {
        let directory = RuntimePaths.containerRecords(in: Files.parent(paths.root))
        return try Files.names(inOptional: directory).compactMap { id in
            try JSONFile.read(ContainerRecord.self, at: "\(directory)/\(id)/\(RuntimePaths.recordName)")
        }
    }
}
