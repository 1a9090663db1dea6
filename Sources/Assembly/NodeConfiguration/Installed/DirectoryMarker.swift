internal import Linux
internal import NodeState
internal import Reporting
package import Settings
internal import Supervision

/// The file `.martlet`, which marks a directory as belonging to a cluster and records the settings of its last start:
///
///     made                          or `found`, where the directory was there before the cluster
///     --data-dir /var/lib/martlet   one line a flag
///
/// Where `martlet reset` has kept volumes, the line `only volumes` takes the place of the flags.
package struct DirectoryMarker: Equatable, Sendable {
    /// True if the directory was created with the cluster, and is removed with it.
    package var wasMade: Bool
    /// The settings and the state of the last start.
    package var record: NodeRecord
    /// True if the cluster is gone, and only its volumes are left.
    package var hasOnlyVolumes = false

    package var settings: NodeDocument { self.record.settings }

    package init(wasMade: Bool, record: NodeRecord) {
        self.wasMade = wasMade
        self.record = record
    }

    /// Reads the file's text.
    init(text: String) {
        let lines = text.split(separator: "\n")
        self.wasMade = lines.first == "made"
        self.hasOnlyVolumes = lines.contains("only volumes")
        let pairs = lines.filter { $0.hasPrefix("--") }.map { String($0).cut(at: " ") }
        self.record = NodeRecord(flags: Dictionary(pairs.map { ($0.head, $0.tail ?? "") }) { $1 })
    }

    var text: String {
        let lines = self.record.flags.sorted { $0.key < $1.key }.map { "\($0.key) \($0.value)\n" }
        return (self.wasMade ? "made\n" : "found\n") + (self.hasOnlyVolumes ? "only volumes\n" : lines.joined())
    }

    /// The marker of a directory; nil where there is none.
    package static func read(in directory: String) -> DirectoryMarker? {
        Files.line("\(directory)/\(ClusterLayout.markerName)").map(DirectoryMarker.init(text:))
    }

    /// The marker of a data directory whose cluster has had objects, in the built-in store or in an external one.
    package static func ofCluster(in directory: String) -> DirectoryMarker? {
        let hasData = ["store", "pki/\(ClusterLayout.encryptionName)"].contains { Files.exists("\(directory)/\($0)") }
        return hasData ? Self.read(in: directory) : nil
    }

    /// Writes the marker if it has changed. A full disk is not an error, because an existing cluster must still start;
    /// a later start then writes the marker.
    package func write(in directory: String) throws {
        guard Self.read(in: directory) != self else { return }
        do throws(SyscallError) {
            try Files.replace("\(directory)/\(ClusterLayout.markerName)", with: Array(self.text.utf8))
        } catch {
            guard error.isForLackOfSpace else { throw error }
        }
    }
}

extension ClusterOptions {
    /// True once the machine is a control plane that `martlet up` can start.
    package var isControlPlaneSetUp: Bool {
        let layout = ClusterLayout(self)
        return self.externalStore == nil ? layout.hasStore : Files.exists(layout.encryption)
    }

    /// Throws if these options would change the identity or data directory of the node that has run on this machine.
    package func checkCanRestart() throws {
        // Certificates, local volumes and the other nodes depend on these settings.
        if self.isMultiNode { try self.checkUnchanged(self.networking.$podCIDRs, self.networking.$serviceCIDRs) }
        if self.isMultiNode || self.node.$name.isSet { try self.checkUnchanged(self.node.$name) }
        guard DirectoryMarker.read(in: self.dataDirectory) == nil,
            let former = DirectoryMarker.read(in: self.stateDirectory)?.settings[\.$dataDirectory],
            DirectoryMarker.read(in: former)?.hasOnlyVolumes == false
        else { return }
        throw BootstrapError(
            .badOption,
            "the node's data are in \(former), and there are none in \(self.dataDirectory). To move them, run "
                + "\(command: .stop(.all)) and move that directory. A second cluster needs its own --state-dir"
                + self.settings.$stateDirectory.note
        )
    }

    /// Throws if a member of a store with other members would start at a new address, at which they never look for it.
    package func checkKeepsMemberAddress() throws {
        guard self.role == .controlPlane, !self.forcesNewCluster, !ClusterLayout(self).otherMembers.lines.isEmpty,
            let former = DirectoryMarker.read(in: self.dataDirectory)?.settings[\.node.$ips]?.first?.description,
            former != self.nodeAddress
        else { return }
        throw BootstrapError(
            .badOption,
            "the other control planes know this one at \(former): \(self.lostAddressRemedy)"
        )
    }

    /// Throws if the cluster on this machine cannot go on with these options.
    package func checkFitsExistingCluster() throws {
        if self.localShape == nil,
            let count = DirectoryMarker.read(in: self.dataDirectory)?.settings[\.localNodes.$count]
        {
            throw BootstrapError(
                .badOption,
                "\(self.dataDirectory) holds a cluster of --nodes \(count): keep that, or choose other directories"
            )
        }
        // Services, certificates and running pods have addresses of the old range.
        try self.checkUnchanged(self.networking.$serviceCIDRs)
    }

    /// Throws if these options would take the cluster on this machine away from the store that has its objects.
    package func checkKeepsStore() throws {
        guard let marker = DirectoryMarker.ofCluster(in: self.dataDirectory) else { return }
        if self.externalStore != nil, ClusterLayout(self).hasStore {
            throw BootstrapError(
                .badOption,
                "the cluster on this machine has its objects in the built-in store, and would lose them with "
                    + "store.etcd or --etcd-servers: leave that out, and move them with `martlet move-store` first"
            )
        }
        if self.externalStore == nil, let servers = marker.settings[\.store.etcd.$servers]?.flagText {
            throw BootstrapError(
                .badOption,
                "the cluster on this machine has its objects in an external etcd: keep --etcd-servers \(servers), or "
                    + "move them into the built-in store with `martlet move-store --built-in`"
            )
        }
    }

    /// Throws if the data directory holds a cluster that was made with another value of one of these settings.
    package func checkUnchanged(_ settings: any AnySetting...) throws {
        let read = self.isWorker ? DirectoryMarker.read : DirectoryMarker.ofCluster
        guard let former = read(self.dataDirectory)?.settings else { return }
        let document = self.document
        for setting in settings {
            let descriptor = setting.descriptor
            guard let value = former.entries[descriptor]?.value, value != document.value(of: descriptor) else {
                continue
            }
            throw BootstrapError(
                .badOption,
                "the cluster on this machine was made with \(setting.flag) \(descriptor.form.text(of: value)), "
                    + "which cannot change: give that value, or \(command: .reset) deletes the cluster for good"
                    + setting.note
            )
        }
    }
}
