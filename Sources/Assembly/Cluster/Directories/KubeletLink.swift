internal import Linux

/// The link `/var/lib/kubelet` to the kubelet's directory: the manifests of CSI drivers and device plugins name that
/// path. Only the machine's own cluster makes it, and only where nothing has the name, or a link to a data directory
/// that has been moved away.
struct KubeletLink: Sendable {
    var path = "/var/lib/kubelet"
    let target: String

    func ensure() throws {
        let isStale = Files.linkTarget(self.path) == "\(ClusterOptions.defaultDataDirectory)/kubelet"
        if Files.kind(of: self.path) == nil || isStale && !Files.exists("\(self.path)/.") {
            try Files.replaceLink(self.path, with: self.target)
        }
    }

    func remove() throws {
        if Files.linkTarget(self.path) == self.target { try Files.remove(self.path) }
    }
}

extension KubeletLink {
    init?(_ options: ClusterOptions) {
        guard options.dataDirectory == SettingsFile.dataDirectory else { return nil }
        self.init(target: ClusterLayout(options).kubelet)
    }
}
