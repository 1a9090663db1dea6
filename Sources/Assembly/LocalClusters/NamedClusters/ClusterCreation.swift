internal import ClusterPKI
internal import Glibc
internal import Linux
internal import NodeConfiguration
internal import NodeState
package import Reporting
internal import Runtime
internal import Settings
internal import StateFiles

/// The making of a named cluster, which leaves nothing behind if it fails or is killed. It needs a single thread.
package struct ClusterCreation {
    private let request: ClusterRequest
    private let cluster: NamedCluster
    private let console: Console

    /// Throws if the name cannot be that of a cluster.
    package init(_ request: ClusterRequest, name: String, in home: ClusterHome, console: Console) throws {
        try ClusterHome.check(name: name)
        guard !NamedCluster.reservedNames.contains(name) else {
            throw BootstrapError(.badOption, "the context martlet-\(name) is that of `martlet up`: choose another name")
        }
        self.request = request
        self.cluster = NamedCluster(name: name, home: home)
        self.console = console
    }

    /// Makes and starts the cluster, and gives the invoking user its context (`martlet cluster create`).
    package func run() throws {
        try self.checkIsNew()
        try UserKubeconfig.invoking.map(self.cluster.checkContextIsFree)
        try self.provisionally(prefersUsualPorts: true) { cluster in
            try Files.remove(cluster.files.data + NamedCluster.provisionalMark)
            // After a power loss, the mark would have the cluster removed.
            try Descriptor(path: cluster.files.data, [.readOnly, .directory]).sync()
            // This comes last, since a reader that stops at the first line ends this process.
            try cluster.announce(on: self.console)
        }
    }

    /// Makes and starts the cluster, and calls `body`. The cluster is then removed, unless `body` has removed its mark.
    func provisionally<Result>(prefersUsualPorts: Bool, _ body: (NamedCluster) throws -> Result) throws -> Result {
        let home = self.cluster.home
        try home.make()
        try home.checkHasRoom(or: "no cluster was created")
        return try home.withUnfinishedDirectory { directory in
            try home.sweep(afterUnlockOf: directory)
            let files = IsolatedFiles(directory: directory, in: home)
            try self.fill(files)
            let arguments = try home.withLock {
                try self.claimNameAndPorts(for: files, prefersUsualPorts: prefersUsualPorts)
            }
            let outcome = Swift.Result {
                // Only a copy has pods.
                let podTimeout = self.request.source == nil ? .zero : self.request.podTimeout
                try self.cluster.boot(arguments, podTimeout: podTimeout, console: self.console)
                try self.labelNodes()
                return try body(self.cluster)
            }
            do {
                if self.cluster.isProvisional { try self.cluster.delete() }
            } catch {
                self.console.warning("the cluster \(self.cluster.name) is not removed yet: \(error)")
            }
            return try outcome.get()
        }
    }

    private func checkIsNew() throws {
        guard Files.exists(self.cluster.files.data) else { return }
        let name = self.cluster.name
        throw BootstrapError(
            .badOption,
            "a cluster \(name) exists: choose another name, or run `martlet cluster start \(name)`"
        )
    }

    /// Gives the directory the files of a saved cluster, or those that lead an empty one to what it shares.
    private func fill(_ files: IsolatedFiles) throws {
        try Files.write([], to: files.data + NamedCluster.provisionalMark)
        if let source = self.request.source {
            return try SavedCluster(named: source, in: self.cluster.home).restore(into: files.data)
        }
        try files.make()
        let images = files.layout.images
        try Files.makeDirectories(images, mode: 0o700)
        try Files.replaceLink(
            "\(images)/\(ImageStore.cacheLink)",
            with: ClusterHome(directory: ClusterHome.pathInside).imageCache
        )
        // The mirrors of the user's cluster without a name count for this one, too.
        let configuration = getuid() == 0 ? IsolatedFiles.hostPath(of: "/etc/martlet") : IsolatedFiles()?.configuration
        if let configuration {
            try Files.replaceLink(files.configuration + "/certs.d", with: configuration + "/certs.d")
        }
    }

    /// Writes the record, and moves the directory to its place. Returns the flags for the first start.
    private func claimNameAndPorts(for files: IsolatedFiles, prefersUsualPorts: Bool) throws -> [String] {
        try self.checkIsNew()
        var request = self.request
        var record = NamedClusterRecord(name: self.cluster.name)
        let inherited = try files.record()?.mounts ?? []
        record.mounts =
            inherited.filter { old in !request.mounts.contains { $0.target == old.target } } + request.mounts
        var choice = try PortChoice(in: self.cluster.home)
        // A copy must not take the ports that were chosen for its original.
        let own = files.layout.lastSettings
        record.ports = try choice.forServers(of: own, prefersUsual: prefersUsualPorts)
        if try self.needsRegistryPort(in: files) {
            let registry = try choice.next()
            record.ports.append(registry)
            request.settings[\.localRegistry.$port] = registry.port
        }
        try NamedClusterRecord.file(below: files.data).write(record)
        try Files.rename(files.data, to: self.cluster.files.data)
        return request.arguments
    }

    /// False if the user has chosen the registry's port, or has switched it off in the cluster that was saved.
    private func needsRegistryPort(in files: IsolatedFiles) throws -> Bool {
        guard try [self.request.settings, self.request.fileSettings()].allSatisfy({ $0[\.localRegistry.$port] == nil })
        else { return false }
        let saved = files.layout.settings.record.settings
        let savedPort = saved[\.localRegistry.$port] ?? 0
        return self.request.source == nil || savedPort != 0
    }

    private func labelNodes() throws {
        for (node, labels) in self.request.labels where !labels.isEmpty {
            let words = labels.map { "\($0.key)=\($0.value)" }
            try self.cluster.martlet(
                ["mctl", "--kubeconfig", self.cluster.kubeconfig, "label", "--overwrite", "node", node] + words
            )
        }
    }
}
