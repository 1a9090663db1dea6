internal import Linux
internal import Node
internal import NodeState
internal import Reporting
internal import Runtime
internal import StateFiles

/// The host's `manifests` and `images` directories, which its local nodes read through links in their own.
struct HostFiles {
    private static let linkName = "from-host"

    /// The layout of the host.
    let layout: ClusterLayout

    /// The file which says that the first node has the data of a former single node, even before it has been set up.
    var handoverMark: String { "\(self.layout.dataDirectory)/nodes.handed-over" }

    /// Moves the objects, keys, volumes and images of the single node that the host has been, if any, to a local node.
    /// `martlet init` takes them over there. It can be run again after an interruption.
    func handOverSingleNode(to node: ClusterLayout) throws {
        guard self.layout.hasStore, !node.hasStore else { return }
        try Files.replace(self.handoverMark, with: [])
        try ImageStore.withoutPruning(in: self.layout.images) {
            try Files.makeDirectories(node.images, mode: 0o700)
            for name in ImageArchives(directory: self.layout.images).otherNames ?? [] {
                let target = "\(node.images)/\(name)"
                if !Files.exists(target) { try Files.rename("\(self.layout.images)/\(name)", to: target) }
            }
        }
        for path in self.layout.runtimeRecords + [ClusterLayout.spareKeys(of: self.layout.pki).path] {
            try Files.removeTree(path)
        }
        // The store comes last, since its absence says that all has been moved.
        let parts = [\ClusterLayout.kubelet, \.manifestRecord, \.volumes, \.pki, \.store]
        for part in parts where Files.exists(self.layout[keyPath: part]) {
            try Files.rename(self.layout[keyPath: part], to: node[keyPath: part])
        }
    }

    /// Links the directory of manifests into that of a control plane.
    func linkManifests(into node: ClusterLayout) throws {
        let link = "\(node.manifests)/\(Self.linkName)"
        // The directory is not made again once it may have had objects, because an empty one would prune them all.
        if Files.kind(of: link) == nil { try Files.makeDirectories(self.layout.manifests) }
        try Self.link(link, to: self.layout.manifests)
    }

    /// Gives a node the host's image cache, if that has one.
    /// - Parameter first: the first node, with whose tags each further one begins.
    func linkImageCache(into node: ClusterLayout, first: ClusterLayout) throws {
        guard let cache = Files.linkTarget("\(self.layout.images)/\(ImageStore.cacheLink)") else { return }
        try Self.link("\(node.images)/\(ImageStore.cacheLink)", to: cache)
        if node != first { try Self.link("\(node.images)/\(ImageStore.modelLink)", to: first.images) }
    }

    /// Links each image archive into a node's directory, and removes the links of those that are gone.
    func linkImages(into node: ClusterLayout) throws {
        let prefix = Self.linkName + "-"
        let names = ImageArchives(directory: self.layout.images).names
        for name in ImageArchives(directory: node.images).names where name.hasPrefix(prefix) {
            let path = "\(node.images)/\(name)"
            if Files.kind(of: path) == .link, !names.contains(String(name.trimmingPrefix(prefix))) {
                try Files.remove(path)
            }
        }
        for name in names { try Self.link("\(node.images)/\(prefix)\(name)", to: "\(self.layout.images)/\(name)") }
    }

    private static func link(_ path: String, to target: String) throws {
        guard Files.linkTarget(path) != target else { return }
        guard [nil, .link].contains(Files.kind(of: path)) else {
            throw BootstrapError(.file, "\(path) is in the place of a link to \(target): give it another name")
        }
        try Files.makeDirectories(Files.parent(path))
        try Files.replaceLink(path, with: target)
    }
}
