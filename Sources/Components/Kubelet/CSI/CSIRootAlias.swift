internal import Linux

/// The name by which a driver knows the kubelet's root directory, if it is a link to it. Drivers' manifests mount
/// `/var/lib/kubelet` into their containers, and can reach no path that begins otherwise.
struct CSIRootAlias: Hashable, Sendable {
    private let root: String
    private let alias: String

    /// Nil unless the endpoint that the driver has registered leads through another name of the root. Blocking.
    init?(root: String, endpoint: String) {
        guard !endpoint.hasPrefix(root + "/"), let own = Files.identity(of: root) else { return nil }
        let above = sequence(first: endpoint) { $0.count > 1 ? Files.parent($0) : nil }
        guard let alias = above.first(where: { Files.identity(of: $0).map { $0 == own } ?? false }) else { return nil }
        (self.root, self.alias) = (root, alias)
    }

    /// A path as the driver has to be told it.
    func path(_ path: String) -> String {
        path.hasPrefix(self.root + "/") ? self.alias + path.dropFirst(self.root.count) : path
    }
}
