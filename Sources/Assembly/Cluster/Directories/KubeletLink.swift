internal import Linux

/// The link from `/var/lib/kubelet` to the kubelet's directory, which the manifests of CSI drivers and device plugins
/// expect. Only the machine's own cluster creates it, and only if the path is free or is a dangling link to a data
/// directory that has been moved.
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
