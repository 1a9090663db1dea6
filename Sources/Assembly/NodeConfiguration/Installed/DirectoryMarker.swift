internal import Documents
internal import Linux
internal import NodeState
internal import Reporting
package import Settings
internal import StateFiles

/// The file `.martlet`, which marks a directory as belonging to a cluster and records the settings of its last start.
package struct DirectoryMarker: StateValue, Equatable {
    package static let version = 1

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

    package init(decoding bytes: [UInt8]) throws {
        let json = try JSONParser.parse(bytes)
        self.init(wasMade: json["wasMade"] == true, record: NodeRecord(stored: json["record"] ?? .null))
        self.hasOnlyVolumes = json["hasOnlyVolumes"] == true
    }

    package func encoded() -> [UInt8] {
        let json: JSONValue = [
            "wasMade": .bool(self.wasMade), "hasOnlyVolumes": .bool(self.hasOnlyVolumes),
            "record": self.hasOnlyVolumes ? .null : self.record.stored,
        ]
        return json.encodedLine
    }

    /// Returns the marker's file in one of a node's directories.
    static func file(in directory: String, of dataDirectory: String) -> NodeStateFile<Self> {
        NodeStateFile("\(directory)/\(ClusterLayout.markerName)", of: dataDirectory, formerly: .fields)
    }

    /// The marker of a directory; nil where there is none. One that is damaged still marks its directory, and the saved
    /// settings stand in for its own until the next start writes it anew.
    package static func read(in directory: String) -> DirectoryMarker? {
        let file = Self.file(in: directory, of: directory)
        do {
            return try file.read()
        } catch {
            // A directory of that name is somebody else's.
            guard file.damage != nil, Files.kind(of: file.path) == .file else { return nil }
            var record = SavedSettings(dataDirectory: directory).record
            if !record.isEmpty { record.settings[\.$dataDirectory] = directory }
            return DirectoryMarker(wasMade: false, record: record)
        }
    }

    /// The marker of a data directory whose cluster has had objects, in the built-in store or in an external one.
    package static func ofCluster(in directory: String) -> DirectoryMarker? {
        let hasData = ["store", "pki/\(ClusterLayout.encryptionName)"].contains { Files.exists("\(directory)/\($0)") }
        return hasData ? Self.read(in: directory) : nil
    }

    /// Writes the marker if it has changed. A full disk is not an error, because an existing cluster must still start;
    /// a later start then writes the marker.
    package func write(in directory: String) throws {
        do {
            try Self.file(in: directory, of: self.settings[\.$dataDirectory] ?? directory).write(self)
        } catch let error as SyscallError where error.isForLackOfSpace {}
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
        guard self.role == .controlPlane, !self.forcesNewCluster,
            let former = DirectoryMarker.read(in: self.dataDirectory)?.settings[\.node.$ips]?.first?.description,
            former != self.nodeAddress
        else { return }
        let others = ClusterLayout(self).otherMembers
        guard try !others.readOrRefuse(so: "other control planes may know this one at \(former)").isEmpty else {
            return
        }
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
