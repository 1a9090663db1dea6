internal import Linux

/// The directories that an image declares as volumes. Each becomes a directory of the container's own that starts with
/// the image's content at that path, and is writable even with a read-only root file system.
struct ImageVolumes {
    let system: any SystemCalls
    /// The directory of the volumes, which are removed with the container.
    let directory: String
    /// An empty directory on which the image is mounted for copying.
    let view: String
    /// The image's unpacked layers, lowest first.
    let layers: [String]

    /// Creates the image's volumes, except where `mounts` already has a mount, and returns their mounts. Blocks.
    func make(_ image: ImageConfiguration, besides mounts: [CRI.Mount]) throws -> [CRI.Mount] {
        let taken = Set(mounts.map { Self.parts($0.containerPath) })
        let wanted = Set((image.config?.volumes ?? [:]).keys.map(Self.parts)).subtracting(taken)
        let paths = wanted.filter { !$0.isEmpty }.map { $0.joined(separator: "/") }.sorted()
        guard !paths.isEmpty, let first = self.layers.first else { return [] }
        guard self.layers.count > 1 else { return try self.copy(paths, from: first) }
        try self.system.mount(.view(of: self.layers, at: self.view))
        defer { try? self.system.unmount(self.view) }
        return try self.copy(paths, from: self.view)
    }

    private static func parts(_ path: String) -> [String] { path.split(separator: "/").map(String.init) }

    private func copy(_ paths: [String], from image: String) throws -> [CRI.Mount] {
        let root = try Descriptor(path: image, [.directory])
        return try paths.enumerated().map { number, path in
            let target = "\(self.directory)/\(number)"
            try Files.makeDirectories(target)
            // Symlinks are resolved within the image, so that they cannot lead out of it.
            if let source = try? Descriptor(inRoot: root, path: path, [.directory]), let found = source.path {
                try TreeCopy.copy(found, to: target) { false }
            }
            return CRI.Mount {
                $0.containerPath = "/" + path
                $0.hostPath = target
            }
        }
    }
}
