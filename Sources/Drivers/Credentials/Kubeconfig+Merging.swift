internal import Linux

extension Kubeconfig {
    /// Reads and merges several files. The first cluster, user or context with a given name wins as a whole, and so
    /// does the first current context. Missing files are skipped. Relative paths are resolved against the directory of
    /// the file that contains them.
    package init(paths: [String]) throws(IdentityError) {
        self.init()
        for path in paths {
            guard let text = try KeyFile.read(path) else { continue }
            var file = try Kubeconfig(yaml: text)
            file.resolvePaths(in: Files.parent(path))
            self.merge(file)
        }
    }

    /// Adds the entries of another kubeconfig that this one lacks.
    package mutating func merge(_ other: Kubeconfig) {
        self.clusters.merge(other.clusters) { first, _ in first }
        self.users.merge(other.users) { first, _ in first }
        self.contexts.merge(other.contexts) { first, _ in first }
        if self.currentContext.isEmpty { self.currentContext = other.currentContext }
    }

    /// Prefixes relative file paths with `directory`.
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
