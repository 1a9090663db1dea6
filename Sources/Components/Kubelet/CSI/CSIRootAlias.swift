internal import Linux

/// The path by which a driver knows the kubelet's root directory, if that path is a link to it. Drivers' manifests
/// mount `/var/lib/kubelet` into their containers, so drivers cannot reach a path with any other prefix.
struct CSIRootAlias: Hashable, Sendable {
    private let root: String
    private let alias: String

    /// Returns nil unless the driver's registered endpoint lies under another path to the root directory. Blocking.
    init?(root: String, endpoint: String) {
        guard !endpoint.hasPrefix(root + "/"), let own = Files.identity(of: root) else { return nil }
        let above = sequence(first: endpoint) { $0.count > 1 ? Files.parent($0) : nil }
        guard let alias = above.first(where: { Files.identity(of: $0).map { $0 == own } ?? false }) else { return nil }
        self.root = root
        self.alias = alias
    }

    /// Translates one of the kubelet's paths to the path that the driver sees.
    func path(_ path: String) -> String {
        path.hasPrefix(self.root + "/") ? self.alias + path.dropFirst(self.root.count) : path
    }
}
