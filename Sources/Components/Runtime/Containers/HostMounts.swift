internal import Linux

/// The mounts that a container needs on the host first: image volumes and, in a pod with a user namespace, ID-mapped
/// layers and volumes. Any OCI runtime can then use them.
///
/// They stay for as long as the container runs, which also shows layer garbage collection that the layers are in use.
struct HostMounts {
    /// The length of layers' paths that leaves room for an overlay's other options.
    private static let pathBytesMax = 3000

    private let system: any SystemCalls
    /// The directory of the numbered mount points.
    private let directory: String
    /// The file of the pod's user namespace, if it has one.
    private let users: String?
    private var count = 0

    /// - Parameter bundle: the container's bundle directory, which is removed when the container exits.
    init(_ system: any SystemCalls, bundle: String, users: String?) {
        self.system = system
        self.directory = Self.directory(in: bundle)
        self.users = users
    }

    private static func directory(in bundle: String) -> String { bundle + "/mounts" }

    /// The current mount points in a bundle.
    static func present(in bundle: String) -> [String] {
        let directory = Self.directory(in: bundle)
        return ((try? Files.names(in: directory)) ?? []).map { "\(directory)/\($0)" }
    }

    /// Returns an ID-mapped mount of `source` if the pod has a user namespace, and otherwise `source` itself. Blocks.
    mutating func seen(_ source: String) throws -> String {
        guard let users = self.users else { return source }
        // The mount follows links, and a regular file can be the mount point for anything but a directory.
        let target = try self.place(isDirectory: Files.exists(source + "/."))
        try self.system.bind(source, to: target, mappedBy: users)
        return target
    }

    /// Returns the directories from which an overlay of an image's layers is to be made. Blocks.
    mutating func stack(_ layers: [String]) throws -> [String] {
        try ImageLimits.check(layers.count, atMost: ImageLimits.layersMax, of: "layers in the image")
        guard self.users == nil, layers.joined(separator: ":").utf8.count > Self.pathBytesMax else {
            return try layers.map { try self.seen($0) }
        }
        // The paths of so many layers are shortened for the overlay, whose options then no longer show them as in use.
        return try layers.map { layer in
            let target = try self.place(isDirectory: true)
            try self.system.mount(Mount(source: layer, target: target, flags: .bind))
            return target
        }
    }

    /// Mounts an image's content read-only, and returns the host path of the wanted part. Blocks.
    /// - Parameters:
    ///   - layers: its unpacked layers, lowest first.
    ///   - subPath: a file or directory of the image; empty for all of it.
    mutating func image(_ layers: [String], subPath: String) throws -> String {
        let layers = try self.stack(layers)
        let target = try self.place(isDirectory: true)
        if !layers.isEmpty { try self.system.mount(.view(of: layers, at: target)) }
        guard !subPath.isEmpty else { return target }
        // Links are resolved within the image. Nothing can change it, so the path stays as it is found.
        let root = try Descriptor(path: target, [.directory])
        guard let part = try? Descriptor(inRoot: root, path: subPath, [.pathOnly]).path else {
            throw RuntimeError(.invalidArgument, "ImageVolumeMountFailed: the image has no subPath \"\(subPath)\"")
        }
        return part
    }

    private mutating func place(isDirectory: Bool) throws -> String {
        let path = "\(self.directory)/\(self.count)"
        self.count += 1
        try Files.makeDirectories(isDirectory ? path : self.directory)
        if !isDirectory { try Files.write([], to: path) }
        return path
    }
}

extension Mount {
    /// Returns a read-only mount of an image.
    /// - Parameter layers: its unpacked layers, lowest first; at least one.
    static func view(of layers: [String], at target: String) -> Mount {
        // An overlay without an upper directory needs at least two layers.
        guard layers.count > 1 else {
            return Mount(source: layers.first ?? target, target: target, flags: [.readOnly, .bind])
        }
        let lower = layers.reversed().joined(separator: ":")
        let options = ["ro", "lowerdir=" + lower] + UserNamespace.overlayOptions
        return Mount(source: "overlay", target: target, type: "overlay", options: options)
    }
}
