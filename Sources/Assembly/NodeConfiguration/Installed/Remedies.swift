internal import KubernetesClient
internal import Linux
package import NodeState
package import Reporting
internal import Settings

/// The steps that bring a node back, with the commands that work for this very node. It does no I/O.
package struct Remedies: Codable, Sendable {
    package var dataDirectory = NodeSettings.defaults.dataDirectory
    var nodeName = ""
    /// True if systemd runs the node.
    var isService = false
    /// The path of the newest backup that this machine has.
    var backup: String?
    /// The path of its key, if it is encrypted.
    var backupKeyFile: String?
    /// True if other control planes serve at the cluster's virtual IP or load balancer; nil if that is not known.
    package var isClusterServed: Bool?

    package init(
        dataDirectory: String = NodeSettings.defaults.dataDirectory,
        nodeName: String = "",
        isService: Bool = false,
        backup: String? = nil,
        backupKeyFile: String? = nil
    ) {
        self.dataDirectory = dataDirectory
        self.nodeName = nodeName
        self.isService = isService
        self.backup = backup
        self.backupKeyFile = backupKeyFile
    }

    /// True for a node of `martlet up --nodes`.
    private var isLocalNode: Bool {
        ClusterLayout.host(of: self.dataDirectory) != nil && self.dataDirectory.hasSuffix("/\(self.nodeName)")
    }

    /// The command that removes this node for good.
    package var removal: SuggestedCommand { self.isLocalNode ? .removeNode(self.nodeName) : .reset }

    package var start: RemedyStep { self.isService ? .run("systemctl restart martlet") : self.martlet(.up(.detach)) }
    package var restart: [RemedyStep] { self.isService ? [self.start] : [self.martlet(.stop()), self.start] }

    /// Returns the finding for an error with which a start has failed, or would fail.
    package func finding(forStartError error: any Error) -> Finding {
        let fallback = Finding(.startRefused, "the node does not start", cause: "\(error)")
        var finding = (error as? BootstrapError)?.finding ?? fallback
        guard finding.steps.isEmpty else { return finding }
        var start = self.start
        start.text = "fix that, then \(start.words)"
        finding.steps = [start]
        return finding
    }

    /// The steps that make a new cluster of this node's store. A node whose store has failed may still be running,
    /// and only a start can be forced.
    /// - Parameter consequence: a clause that says what the forced start costs, if anything.
    package func forcedStart(which consequence: String? = nil) -> [RemedyStep] {
        var forced = self.martlet(.up(.forceNewCluster))
        if let consequence { forced.text = "\(forced.words), which \(consequence)" }
        return [self.martlet(.stop()), forced]
    }

    /// The restore of the newest backup. Without one, the command has the placeholder `BACKUP`.
    package var restore: RemedyStep {
        self.martlet(.restore(backup: self.backup ?? "BACKUP", keyFile: self.backupKeyFile))
    }

    /// Returns the step that runs a subcommand of `martlet` for this node, or for another one.
    package func martlet(_ command: SuggestedCommand, on node: String? = nil) -> RemedyStep {
        var step = RemedyStep.martlet(command, in: self.dataDirectory(of: node))
        step.node = node
        return step
    }

    /// Returns the steps with which a control plane sets its store aside, and joins that of the others.
    /// - Parameters:
    ///   - node: the control plane that joins; nil for this one.
    ///   - sponsor: a control plane whose store has a quorum; nil for any that has.
    package func rejoin(_ node: String? = nil, through sponsor: String?) -> [RemedyStep] {
        var upload = self.martlet(.uploadCertificates, on: sponsor)
        upload.isOnControlPlane = sponsor == nil ? true : nil
        return [self.martlet(.stop(), on: node), upload, self.runPrinted(on: node)]
    }

    /// Returns the steps with which this worker gets new certificates.
    /// - Parameter trustsNewCA: true if the cluster has another CA than the one that the worker knows.
    package func rejoinAsWorker(trustsNewCA: Bool = false) -> [RemedyStep] {
        var token = RemedyStep.run(.createToken(nodeName: self.nodeName))
        token.isOnControlPlane = true
        return [self.martlet(.stop()), token, self.runPrinted(adding: trustsNewCA ? ["--trust-new-ca"] : [])]
    }

    /// Returns the steps for a control plane whose own store is of no use.
    /// - Parameters:
    ///   - others: the other members, as they answer now.
    ///   - salvage: the steps that may save what the store holds.
    package func replaceStore(others: [MemberReport], salvage: [RemedyStep]? = nil) -> [RemedyStep] {
        let answering = others.filter { $0.failure == nil }
        let sound = answering.filter(\.isSound)
        if let sponsor = (sound + answering).first(where: \.knowsLeader) { return self.rejoin(through: sponsor.name) }
        if self.isClusterServed == true { return self.rejoin(through: nil) }
        let heir = (sound.isEmpty ? answering : sound).max { ($0.revision ?? 0) < ($1.revision ?? 0) }?.name
        let recovery = heir.map { [self.martlet(.recover, on: $0)] + self.rejoin(through: $0) }
        let lastResort = recovery ?? salvage ?? [self.restore]
        let silent = others.filter { $0.failure != nil }.map { RemedyStep(action: .restoreMachine, node: $0.name) }
        guard silent.isEmpty else {
            // The next start finds the others, and rebuilds the store or says how to join them.
            return silent + [self.start] + lastResort.map { $0.only(if: .machineLost) }
        }
        let election = RemedyStep.wait("ask again when the other members have elected a leader")
        return (others.count > 1 ? [election] : []) + lastResort.map { $0.only(if: .dataLost) }
    }

    private func runPrinted(on node: String? = nil, adding flags: [String] = []) -> RemedyStep {
        let directory = self.dataDirectory(of: node)
        let place =
            directory == NodeSettings.defaults.dataDirectory ? [] : ["--data-dir", SuggestedCommand.quoted(directory)]
        return RemedyStep(action: .runPrinted, node: node, arguments: (flags + place).joined(separator: " ").nonEmpty)
    }

    /// Other nodes are taken to have their data where this one has, except for those of `martlet up --nodes`.
    private func dataDirectory(of node: String?) -> String {
        guard let node, self.isLocalNode else { return self.dataDirectory }
        return "\(Files.parent(self.dataDirectory))/\(node)"
    }
}

extension Remedies {
    /// Looks up what the commands need to know of a node. Blocks.
    /// - Parameter backup: the newest backup, which only `restore` needs.
    package init(_ options: ClusterOptions, backup: FileRecord? = nil) {
        let present = backup?.isGone == true ? nil : backup
        self.init(
            dataDirectory: options.dataDirectory,
            nodeName: options.nodeName,
            isService: ServiceUnit(options) != nil,
            backup: present?.path,
            backupKeyFile: present?.keyFile
        )
    }
}
