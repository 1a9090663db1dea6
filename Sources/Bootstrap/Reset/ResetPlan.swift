internal import Linux

/// The plan of everything `martlet reset` removes, computed before anything is touched.
struct ResetPlan: Sendable {
    /// One of the cluster's directories.
    struct Part: Sendable {
        var directory: OwnedDirectory
        var marker: DirectoryMarker
        var foreign: [String]
    }

    let parts: [Part]
    /// The administrator's kubeconfig, if it is this cluster's.
    let kubeconfig: String?
    /// The same where others have put clusters of theirs into it, so that it stays.
    let sharedKubeconfig: String?
    /// The directories with persistent volumes, each with their number.
    let volumes: [(path: String, count: Int)]
    /// The process that runs the cluster.
    let process: Int32?

    /// Looks at the machine. Throws where a directory is not this cluster's.
    init(_ options: ClusterOptions) throws {
        self.parts = try OwnedDirectory.all(options).compactMap { directory in
            switch try directory.content() {
            case .nothing:
                return nil
            case .foreign(let names):
                throw BootstrapError(
                    .badOption,
                    "\(directory.flag) \(directory.path) is not Martlet's: it has no file "
                        + "\(DirectoryMarker.fileName), and holds \(OwnedDirectory.list(names)); nothing was removed"
                )
            case .cluster(let marker, let foreign):
                try Self.check(marker, of: directory, options)
                return Part(directory: directory, marker: marker, foreign: foreign)
            }
        }
        let layout = ClusterLayout(options)
        let nodes = "\(options.dataDirectory)/nodes"
        let places = [layout.volumes] + ((try? Files.names(in: nodes)) ?? []).map { "\(nodes)/\($0)/volumes" }
        self.volumes = places.compactMap { path in
            let count = (try? Files.names(in: path))?.count { Files.exists("\(path)/\($0)/data") } ?? 0
            return count == 0 ? nil : (path, count)
        }
        self.process = ProcessLock.holder(path: layout.pidFile)
        let path = self.parts.lazy.compactMap { $0.marker.flags["--kubeconfig"] }.first ?? options.kubeconfigPath
        // Where no control plane is found, the usual file may be that of another, or a copy that somebody made.
        let file = self.parts.contains { $0.marker.flags["--worker"] == nil } ? AdministratorFile(path: path) : nil
        let share = file?.share(ofAuthority: "\(layout.pki)/ca.crt")
        self.kubeconfig = share == .all ? path : nil
        self.sharedKubeconfig = share == .part ? path : nil
    }

    /// Two directories that are not of one cluster must not go together: one of them may be in use.
    private static func check(
        _ marker: DirectoryMarker,
        of directory: OwnedDirectory,
        _ options: ClusterOptions
    ) throws {
        let names = ["--data-dir", "--state-dir"]
        for name in names {
            guard let own = marker.flags[name], own != options.flags[name] else { continue }
            let flags = names.compactMap { name in marker.flags[name].map { "\(name) \($0)" } }
            throw BootstrapError(
                .badOption,
                "\(directory.path) belongs to a cluster with \(name) \(own); nothing was removed. "
                    + "To remove that cluster: martlet reset \(flags.joined(separator: " "))"
            )
        }
    }

    /// One line for each thing that goes.
    var lines: [String] {
        var lines: [String] = []
        if let process { lines.append("the cluster's process (\(process)), with all pods") }
        for part in self.parts { lines.append("\(part.directory.path): \(part.directory.summary)") }
        for (path, count) in self.volumes {
            lines.append("\(path): the data of \(count) persistent volume\(count == 1 ? "" : "s"), retained or not")
        }
        if let kubeconfig { lines.append("\(kubeconfig): the admin kubeconfig") }
        return lines
    }
}
