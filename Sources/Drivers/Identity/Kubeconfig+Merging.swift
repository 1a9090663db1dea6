extension Kubeconfig {
    /// Reads several files as one. Of clusters, users and contexts of one name the first counts, whole; so does the
    /// first current context. Files that do not exist are passed over; relative file names in each are taken from where
    /// it lies.
    package init(paths: [String]) throws(IdentityError) {
        self.init()
        for path in paths {
            guard let text = try KeyFile.read(path) else { continue }
            var file = try Kubeconfig(yaml: text)
            file.resolvePaths(in: KeyFile.parent(of: path))
            self.merge(file)
        }
    }

    /// Adds what another file says and this one does not.
    package mutating func merge(_ other: Kubeconfig) {
        self.clusters.merge(other.clusters) { first, _ in first }
        self.users.merge(other.users) { first, _ in first }
        self.contexts.merge(other.contexts) { first, _ in first }
        if self.currentContext.isEmpty { self.currentContext = other.currentContext }
    }

    /// Makes relative file names ones that hold from anywhere this directory is known.
    private mutating func resolvePaths(in directory: String) {
        func resolve(_ path: inout String?) {
            guard let relative = path, !relative.isEmpty, !relative.hasPrefix("/") else { return }
            path = "\(directory)/\(relative)"
        }
        self.clusters = self.clusters.mapValues { cluster in
            var cluster = cluster
            resolve(&cluster.certificateAuthorityPath)
            return cluster
        }
        self.users = self.users.mapValues { user in
            var user = user
            resolve(&user.clientCertificatePath)
            resolve(&user.clientKeyPath)
            resolve(&user.tokenPath)
            return user
        }
    }
}
