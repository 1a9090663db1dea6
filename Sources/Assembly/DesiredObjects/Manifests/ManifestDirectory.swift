internal import Kubelet
internal import Linux
internal import Reporting
package import Supervision

/// The manifests directory of a node, without the static pods, which are the kubelet's.
package struct ManifestDirectory: Sendable {
    /// The files by their paths below the directory; nil for one that cannot be read.
    package typealias Listing = [String: FileStamp?]

    /// The objects of the files, and the findings about those that were left out.
    package struct Content: Sendable {
        /// Namespaces and CRDs come first, and the others in the order of their files' names.
        package var objects: [ManifestObject] = []
        var findings: [Finding] = []
    }

    private static let suffixes = [".yaml", ".yml", ".json"]
    private static let depthMax = 8
    private static let fileBytesMax = 64 << 20

    package let path: String
    /// False if the kubelet takes its static pods from another directory.
    package let hasStaticPods: Bool

    package init(path: String, hasStaticPods: Bool = true) {
        self.path = path
        self.hasStaticPods = hasStaticPods
    }

    /// Lists the manifests, including those of subdirectories, but no hidden ones. Blocks.
    package func list() -> Listing {
        var listing: Listing = [:]
        func add(_ prefix: String, depth: Int) {
            guard depth <= Self.depthMax, let names = try? Files.names(in: "\(self.path)/\(prefix)") else {
                listing.updateValue(nil, forKey: prefix)
                return
            }
            for name in names where !name.hasPrefix(".") {
                let path = "\(self.path)/\(prefix)\(name)"
                if Files.kind(of: "\(path)/.") == .directory {
                    add("\(prefix)\(name)/", depth: depth + 1)
                } else if Self.suffixes.contains(where: name.hasSuffix) || !Files.exists(path) {
                    // A link that leads nowhere may have led to a directory, whose objects must not be pruned.
                    listing.updateValue(try? FileStamp(path), forKey: prefix + name)
                }
            }
        }
        add("", depth: 0)
        return listing
    }

    /// Reads the listed files. Where several have the same object, the last counts. Blocks.
    package func read(_ listing: Listing) -> Content {
        var all: [ManifestObject] = []
        var content: Content = Content()
        for file in listing.keys.sorted() {
            do {
                all += try self.objects(in: file)
            } catch {
                let remedy = "correct or remove it; nothing is pruned until then"
                let what = "the manifest \(self.path)/\(file) cannot be read"
                content.findings.append(Finding(.manifest, what, cause: "\(error)", remedy: remedy))
            }
        }
        var seen: Set<[String]> = []
        let unique = all.reversed().filter { seen.insert($0.reference.identity()).inserted }.reversed()
        let isEarly = { (object: ManifestObject) in object.reference.isNamespace || object.reference.isDefinition }
        content.objects = unique.filter(isEarly) + unique.filter { !isEarly($0) }
        return content
    }

    private func objects(in file: String) throws -> [ManifestObject] {
        let path = "\(self.path)/\(file)"
        let version = try FileStamp(path)
        let bytes = try Files.read(path, upTo: Self.fileBytesMax)
        if self.hasStaticPods, !file.contains("/"), StaticPodFile(bytes) == .pod { return [] }
        return try ManifestObject.all(in: bytes, file: file, modified: version.modifiedSeconds)
    }
}
