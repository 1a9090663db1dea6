internal import APIServer
internal import Core
internal import Documents
internal import KubernetesAPI
internal import NodeConfiguration
internal import Reporting
internal import Settings

/// The report that `martlet migrate` prints before it changes anything. It does no I/O.
struct MigrationReport {
    /// The maximum number of keys that one paragraph names.
    private static let namedMax = 20

    let distribution: KubernetesDistribution
    let inventory: StoreInventory
    let cluster: FormerCluster
    let former: FormerSettings
    /// The path of the former EncryptionConfiguration; nil if there was none.
    let encryptionPath: String?

    /// The objects that were found, and the settings that are taken over.
    func findings(adopted: NodeDocument) -> [String] {
        let total = self.inventory.counts.values.reduce(0, +)
        let rows = self.inventory.counts.sorted { $0.key < $1.key }.map { ["  \($0.key)", "\($0.value)"] }
        return ["Found a \(self.distribution) cluster with \(total) objects:"] + TextColumns(rows: rows).lines
            + ["", "Its CAs and service account keys are taken over, with these settings:"]
            + adopted.assignments.map { "  \($0)" }
    }

    /// The differences on a control plane with these options.
    func differences(_ options: ClusterOptions) -> [String] {
        let all = self.nodeNotes(options) + self.addOnNotes(options) + self.objectNotes(options)
        return ["", "What will differ:"] + all.map { "  - \($0)" }
    }

    /// One indented line for each of the first few problems.
    static func list(_ problems: [StoreInventory.Problem]) -> String {
        let lines = problems.map { "\(String(decoding: $0.key, as: UTF8.self)): \($0.reason)" }
        return lines.abridged(to: Self.namedMax).map { "\n      \($0)" }.joined()
    }

    private func nodeNotes(_ options: ClusterOptions) -> [String] {
        let name = options.nodeName
        var notes = [
            self.cluster.nodes[name] == nil
                ? "This machine is the new node \(name). With --node-name, it takes over a former node and its pods."
                : "This machine takes over the node \(name), and starts its pods anew."
        ]
        if let address = self.former.address, address != options.nodeAddress {
            notes.append("The API server moves from \(address) to \(options.nodeAddress).")
        }
        let others = self.cluster.nodes.keys.filter { $0 != name }.sorted()
        if !others.isEmpty {
            let remedy =
                self.distribution == .k3s
                ? "k3s cannot connect to Martlet, so move each with `martlet join`"
                : "Stop the former control planes. Workers go on if they reach this API server at the former address"
            notes.append("The other nodes are \(others.abridged). \(remedy).")
        }
        if !self.former.dropped.isEmpty {
            notes.append("These flags are not taken over: \(self.former.dropped.joined(separator: ", ")).")
        }
        if self.former.settings[\.networking.$podCIDRs] == nil {
            notes.append("No pod CIDR was found. It will be \(options.podRanges.flagText).")
        }
        return notes
    }

    private func addOnNotes(_ options: ClusterOptions) -> [String] {
        let provider = self.cluster.networkProvider.map { "the DaemonSet \($0)" } ?? "the cluster's CNI provider"
        let doubtful = self.cluster.doubtfulProvider
        let notes = [
            (
                !options.hasExternalNetwork && doubtful != nil,
                "If the DaemonSet \(doubtful ?? "") is your CNI provider, migrate with --network-backend none."
            ),
            (options.hasExternalNetwork, "The built-in pod network is off, in favour of \(provider)."),
            (!options.hasExternalNetwork, "The built-in pod network replaces the former one."),
            (options.skips(.proxy), "The built-in service proxy is off, in favour of the cluster's."),
            (self.cluster.hasDNS, "The built-in DNS server is not used until you delete the Service kube-dns."),
            (!options.ingress.enabled, "The built-in ingress is off, in favour of the cluster's."),
            (options.ingress.enabled, "The built-in ingress serves Ingresses at the nodes' addresses."),
            (options.loadBalancers.enabled, "Services of type LoadBalancer get addresses from Martlet."),
            (options.volumes.local, "The StorageClass standard is added, as the default if there is none."),
            (self.encryptionPath == nil, "Secrets will be encrypted at rest."),
            (self.distribution == .k3s, "The server CA also signs new client certificates. Former ones stay valid."),
            (
                self.distribution == .k3s,
                "Addons and k3s' own charts are no longer reconciled. What they installed stays."
            ),
            (self.distribution == .k3s, "Helm runs again for your HelmCharts, and upgrades those without a version."),
            (
                self.cluster.kubeadm != .null,
                "Martlet rewrites kubeadm's ConfigMaps, and keeps the former texts in keys that end with .original."
            ),
        ]
        return notes.filter(\.0).map(\.1)
    }

    private func objectNotes(_ options: ClusterOptions) -> [String] {
        var notes: [String] = []
        if let count = self.inventory.counts["persistentvolumes"] {
            notes.append("The data of PersistentVolumes (\(count)) are not in the snapshot, and stay where they are.")
        }
        for (resource, gate) in self.inventory.gates.sorted(by: { $0.key < $1.key })
        where !options.featureGates.has(gate) {
            notes.append("\(resource) are kept, but only served with --feature-gates \(gate.rawValue)=true.")
        }
        for (prefix, count) in self.inventory.unserved.sorted(by: { $0.key < $1.key }) {
            notes.append("The objects in /registry/\(prefix) (\(count)) are kept in the store, but not served.")
        }
        if !self.inventory.partlyKnown.isEmpty {
            notes.append(
                "These objects have fields that Kubernetes 1.37 does not know, and lose them at their next update:"
                    + Self.list(self.inventory.partlyKnown)
            )
        }
        if !self.inventory.undecodable.isEmpty {
            notes.append(
                "These objects cannot be read, and are kept in the store below \(ClusterMigration.asidePrefix):"
                    + Self.list(self.inventory.undecodable)
            )
            notes.append(
                "The cluster takes those objects for deleted: it deletes what they own, and reclaims the volume of "
                    + "such a PVC. Repair or replace them before you take the snapshot."
            )
        }
        return notes
    }
}
