internal import Linux

/// The link `/var/lib/kubelet` to the kubelet's directory: the manifests of CSI drivers and device plugins name that
/// path. Only the cluster in the default data directory makes it, and only where nothing has the name.
struct KubeletLink: Sendable {
    var path = "/var/lib/kubelet"
    let target: String

    func ensure() throws {
        if Files.kind(of: self.path) == nil { try Files.replaceLink(self.path, with: self.target) }
    }

    func remove() throws {
        if Files.linkTarget(self.path) == self.target { try Files.remove(self.path) }
    }
}

extension KubeletLink {
    init?(_ options: ClusterOptions) {
        guard options.dataDirectory == ClusterOptions.defaultDataDirectory else { return nil }
        self.init(target: ClusterLayout(options).kubelet)
    }
}
