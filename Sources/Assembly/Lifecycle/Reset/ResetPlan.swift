internal import ClusterPKI
internal import Documents
internal import Kubelet
internal import Linux
internal import LocalVolumes
internal import Node
package import NodeConfiguration
package import NodeState
internal import Reporting
internal import Settings
internal import Supervision
internal import VolumeCopies

/// The plan of everything `martlet reset` removes, computed before anything is touched.
package struct ResetPlan: Sendable {
    /// One of the cluster's directories.
    struct Part: Sendable {
        var directory: OwnedDirectory
        var marker: DirectoryMarker
        var foreign: [String]
    }

    let parts: [Part]
    /// The administrator's kubeconfig, if it is this cluster's.
    let kubeconfig: String?
    /// The administrator's kubeconfig if it also holds other clusters, in which case it is kept.
    let sharedKubeconfig: String?
    /// The users' kubeconfigs that have the cluster's context.
    let userKubeconfigs: [UserKubeconfig]
    /// The directories of local volumes that hold data. They are deleted only on request.
    let volumes: [String]
    /// The log file, if it is outside the cluster's directories.
    let log: String?
    /// The directory of the pods' logs, if it is outside the cluster's directories.
    let podLogs: String?
    /// The process that runs the cluster.
    let process: Int32?

    /// True if none of the directories holds a cluster.
    package var isEmpty: Bool { self.parts.isEmpty }

    /// Inspects the machine. Throws if a directory does not belong to this cluster.
    package init(_ options: ClusterOptions) throws {
        self.parts = try OwnedDirectory.all(options).compactMap { directory in
            switch try directory.content() {
            case .nothing:
                return nil
            case .foreign(let names):
                throw BootstrapError(
                    .badOption,
                    "\(directory.flag) \(directory.path) is not Martlet's: it has no file "
                        + "\(ClusterLayout.markerName), and holds \(names.abridged); nothing was removed"
                )
            case .cluster(let marker, let foreign):
                try Self.check(marker, of: directory, options)
                return Part(directory: directory, marker: marker, foreign: foreign)
            }
        }
        let layout = ClusterLayout(options)
        self.volumes = Self.volumes(of: options)
        self.userKubeconfigs = UserKubeconfig.all(in: layout)
        self.log = layout.isUsualNode && Files.exists(layout.logFile) ? layout.logFile : nil
        self.podLogs = options.hostPaths.flatMap { $0.hasLogs ? $0.logs.pods : nil }
        self.process = ProcessLock.holder(path: layout.pidFile)
        let path = self.parts.lazy.compactMap { $0.marker.settings[\.$kubeconfig] }.first ?? options.kubeconfig
        // If there is no control plane here, the default kubeconfig may belong to another one, or be a user's copy.
        let isControlPlane = self.parts.contains {
            $0.marker.record.role != .worker && !$0.marker.hasOnlyVolumes
        }
        let file = isControlPlane ? AdministratorFile(path: path) : nil
        let share = file?.share(ofAuthority: "\(layout.pki)/ca.crt")
        self.kubeconfig = share == .all ? path : nil
        self.sharedKubeconfig = share == .part ? path : nil
    }

    /// The real paths of the directories of local volumes that hold data now, on this node and on those of `--nodes`.
    package static func volumes(of options: ClusterOptions) -> [String] {
        let data = OwnedDirectory.data(options).place
        return Self.volumes(in: ClusterLayout(dataDirectory: data, stateDirectory: options.stateDirectory))
    }

    /// The same, but with the paths that a layout has.
    package static func volumes(in layout: ClusterLayout) -> [String] {
        let nodes = (try? layout.localNodes()) ?? []
        return ([layout] + nodes).map(\.volumes).filter { VolumeDirectory(root: $0).holdsData }
    }

    /// Throws if the marker names other directories than the options do. Directories of different clusters must not be
    /// removed together, since one of them may be in use.
    private static func check(
        _ marker: DirectoryMarker,
        of directory: OwnedDirectory,
        _ options: ClusterOptions
    ) throws {
        let places = [options.settings.$dataDirectory, options.settings.$stateDirectory].compactMap { setting in
            marker.settings.entries[setting.descriptor]?.value.string.map { (setting: setting, path: $0) }
        }
        for (setting, own) in places where own != setting.wrappedValue {
            let flags = places.map { "\($0.setting.flag) \($0.path)" }
            throw BootstrapError(
                .badOption,
                "\(directory.path) belongs to a cluster with \(setting.flag) \(own); nothing was removed. "
                    + "To remove that cluster: martlet reset \(flags.joined(separator: " "))"
            )
        }
    }

    /// One line for each directory of `volumes`.
    var volumeLines: [String] {
        self.volumes.map { path in
            let copies = ((try? VolumeDirectory(root: path).copies()) ?? []).filter(\.hasData)
            let count = Set(copies.filter { $0.place != .kept }.map(\.volume)).count
            let kept = copies.count { $0.place == .kept }
            let deleted = kept == 0 ? "" : ", and of \(kept) kept for an undo or a restore"
            return "\(path): the data of \(count) persistent volume\(count == 1 ? "" : "s"), retained or not\(deleted)"
        }
    }

    /// One line for each thing that will be removed, other than the volumes.
    var lines: [String] {
        var lines: [String] = []
        if let process { lines.append("the cluster's process (\(process)), with all pods") }
        for part in self.parts where !part.marker.hasOnlyVolumes {
            lines.append("\(part.directory.path): \(part.directory.summary)")
        }
        if let log { lines.append("\(log): the node's log") }
        if let podLogs { lines.append("\(podLogs): the logs of this cluster's pods") }
        if let kubeconfig { lines.append("\(kubeconfig): the admin kubeconfig") }
        return lines + self.userKubeconfigs.map { "the context \($0.context) in \($0.path)" }
    }
}
