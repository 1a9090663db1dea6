internal import Linux
package import Reporting
package import StateFiles
package import Supervision

/// The state files whose values need no settings and no component.
extension ClusterLayout {
    /// Returns a state file of this node.
    package func file<Value>(_ path: String, formerly format: FormerFormat<Value>, _ writing: StateWriting = .durable)
        -> NodeStateFile<Value>
    {
        NodeStateFile(path, of: self.dataDirectory, formerly: format, writing)
    }

    private func list<Entry: LineValue>(_ name: String) -> NodeStateFile<[Entry]> {
        self.file("\(self.dataDirectory)/\(name)", formerly: .list())
    }

    private func volatile<Value>(_ name: String, formerly format: FormerFormat<Value>) -> NodeStateFile<Value> {
        self.file("\(self.stateDirectory)/\(name)", formerly: format, .volatile)
    }

    // MARK: In the data directory

    /// The copy from which a lost or damaged `kubeletKubeconfig` is put back.
    package var spareKubeconfig: NodeStateFile<String> {
        self.file(self.kubeletKubeconfig + ".spare", formerly: .bare.checked)
    }
    /// The store that was opened last.
    package var storeOpening: NodeStateFile<StoreOpening> { self.file("\(self.store).id", formerly: .fields.checked) }
    /// The other members that a control plane's store knew last.
    package var otherMembers: NodeStateFile<[KnownMember]> { self.list("store-members") }
    /// The API servers that a worker knew last.
    package var apiServers: NodeStateFile<[String]> { self.list("api-servers") }
    /// The pod CIDRs that the node had last.
    package var podRanges: NodeStateFile<[String]> { self.list("pod-cidrs") }
    /// The proxy variables that a start in the background has seen, each as `NAME=VALUE`.
    package var proxyVariables: NodeStateFile<[String]> { self.list("proxy") }
    /// The users' kubeconfigs that have this cluster's context.
    package var userKubeconfigs: NodeStateFile<[KubeconfigOwner]> { self.list("user-kubeconfigs") }
    /// The systemd unit that last ran the node, if any.
    package var journalUnit: NodeStateFile<[String]> { self.list("journal-unit") }
    /// The name and the addresses of the host of local nodes, for their API servers' certificates.
    package var hostNames: NodeStateFile<[String]> { self.list("host-names") }
    /// The keys of the settings that have been saved, but that not all local nodes may have been started with.
    package var pendingKeys: NodeStateFile<[String]> { self.list("nodes.pending") }
    /// The path of the user's EncryptionConfiguration, if the store's objects are encrypted by one.
    package var userEncryption: NodeStateFile<[String]> {
        self.file("\(self.encryption).replaced", formerly: .list())
    }
    /// The last backup.
    package var lastBackup: NodeStateFile<FileRecord> {
        self.file("\(self.dataDirectory)/last-backup", formerly: .fields)
    }
    /// The disk of the scheduled backups.
    package var backupDisk: NodeStateFile<DiskRecord> {
        self.file("\(self.lastBackup.path).disk", formerly: .fields.checked)
    }

    /// Returns the copy of the shared keys in a `pki` directory.
    package static func spareKeys(of pki: String) -> NodeStateFile<String> {
        NodeStateFile(pki + ".spare", of: Files.parent(pki), formerly: .bare.checked)
    }

    // MARK: In the state directory

    /// The kernel's settings as they were before the cluster.
    package var kernelSettings: NodeStateFile<[KernelSetting]> {
        self.file("\(self.stateDirectory)/kernel-settings", formerly: .list())
    }
    /// The pods whose files do not answer.
    package var stuckPods: NodeStateFile<[StuckPod]> { self.volatile("stuck-pods", formerly: .list()) }
    /// The ports of the host that lead to the nodes.
    package var publishedPorts: NodeStateFile<PublicationRecord> {
        self.volatile("published-ports.json", formerly: .bare)
    }
    /// The ports of the load balancers that a node of a named cluster serves.
    package var balancerPorts: NodeStateFile<[String]> {
        self.volatile("published-ports.json.load-balancers", formerly: .list())
    }
    /// The health of the node's loops.
    package var loops: NodeStateFile<[LoopHealth]> { self.health("loops") }

    /// Returns the file in which a part of the node tells `martlet status` about itself.
    package func health<Value>(_ topic: String) -> NodeStateFile<Value> {
        self.volatile("health.\(topic).json", formerly: .bare)
    }

    /// Returns the health of a process's components.
    package func components(of role: ProcessRole) -> ComponentRecord {
        ComponentRecord(file: self.volatile("health.\(role.rawValue)", formerly: .list()))
    }

    // MARK: Damage

    /// Prints a warning for each of the `damagedFiles`.
    package func warnOfDamage(on console: Console) {
        for finding in self.damagedFiles { console.warning("\(finding.cause ?? ""), so \(finding.what).") }
    }

    /// The findings for the damaged files that the node and its commands go on without. Blocks.
    package var damagedFiles: [Finding] {
        let unchecked = "the node's health is not fully known"
        let files = [
            self.storeOpening.finding(so: "a store that was exchanged goes unnoticed"),
            self.otherMembers.finding(so: "the other control planes are not known, and are not asked or told"),
            self.apiServers.finding(so: "the node knows only the API server at which it has joined"),
            self.podRanges.finding(so: "static pods cannot start without the control plane"),
            self.proxyVariables.finding(so: "the saved proxy variables are not used"),
            self.userKubeconfigs.finding(so: "a reset leaves the cluster's context in the users' kubeconfigs"),
            self.journalUnit.finding(so: "the node's log may not be found in the journal"),
            self.hostNames.finding(so: "the certificates of local nodes lack the host's names"),
            self.pendingKeys.finding(so: "the flags of an interrupted start must be given again"),
            self.lastBackup.finding(so: "the last backup is not known"),
            HostPathRecord(self).file.finding(so: "the node's files and mounts outside its directories stay there"),
            self.kernelSettings.finding(so: "the kernel's settings are not restored"),
            self.stuckPods.finding(so: unchecked),
        ]
        let components = ProcessRole.allCases.map { self.components(of: $0).file.finding(so: unchecked) }
        let findings = FindingRecord.Topic.allCases.map { FindingRecord(self, $0).file.finding(so: unchecked) }
        // The local nodes of a named cluster leave its record to their host, so that it is reported once.
        let record = Self.host(of: self.dataDirectory) == nil ? NamedClusterRecord.file(below: "") : nil
        let ofCluster = record?.finding(so: "the next start of this named cluster is refused")
        return (files + components + findings + [ofCluster]).compactMap(\.self)
    }
}
