internal import Linux
internal import Wire

/// The directories that an image declares as volumes. Each becomes a directory of the container's own, writable also
/// below a read-only root, that begins with what the image has there.
struct ImageVolumes {
    let system: any SystemCalls
    /// The directory of the volumes, which are removed with the container.
    let directory: String
    /// An empty directory to look at the image from.
    let view: String
    /// The image's unpacked layers, lowest first.
    let layers: [String]

    /// Makes those that CRI mounts nothing over. Blocks.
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
            // Links of the image lead nowhere outside of it.
            if let source = try? Descriptor(inRoot: root, path: path, [.directory]), let found = source.path {
                try Self.run("/bin/cp", ["--archive", "--reflink=auto", "--no-target-directory", found, target])
            }
            return CRI.Mount {
                $0.containerPath = "/" + path
                $0.hostPath = target
            }
        }
    }

    private static func run(_ program: String, _ arguments: [String]) throws {
        // It says nothing while it works, however long.
        let status = try Child.wait(pid: try Child(path: program, arguments: arguments).start())
        guard status == 0 else {
            throw RuntimeError(.internal, "copy of an image's volume failed: exit status \(status)")
        }
    }
}
