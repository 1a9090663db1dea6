package import Diagnostics
package import Lifecycle
internal import Linux
package import Logging
package import Node
package import NodeConfiguration
internal import NodeState
package import Reporting
package import Settings
internal import Supervision

/// The nodes that a command on this machine is about: the machine's own node, or those of a `LocalCluster`. A command
/// decides that once, by `ClusterOptions.target`, so that the code of a node never has to ask.
package protocol CommandTarget: DiagnosticSubject {
    /// The options of each node.
    var nodeOptions: [ClusterOptions] { get }
    /// The address at which other machines reach the API; nil if there is none.
    var apiEndpoint: ControlPlaneEndpoint? { get }

    /// Throws if the nodes that exist could not follow a change of these settings.
    func checkFitsWhatIsThere(changed settings: Set<SettingDescriptor>) throws
    /// Throws if the log in the target's own directory cannot answer a query.
    func checkHasLog(for query: LogQuery) throws
    /// Makes a backup, and prints what it contains.
    func backUp(_ backup: ManualBackup) async throws
}

extension ClusterOptions {
    /// The nodes that these options describe.
    package var target: any CommandTarget { LocalCluster(self) ?? SingleNode(options: self) }

    /// Prepares to stop or remove what a plan has found: a node, or the local nodes of the last start with their host.
    /// - Parameter operation: the stop or reset whose steps these are; nil if they are a part of something else.
    package func teardown(
        _ plan: ResetPlan,
        as operation: NodeOperation? = nil,
        console: Console,
        logger: Logger
    ) -> any Teardown {
        let own = ClusterTeardown(options: self, plan: plan, as: operation, console: console, logger: logger)
        let cluster = own.installed.flatMap(LocalCluster.init(_:)) ?? LocalCluster(machinesOf: self)
        return cluster.map { LocalTeardown(cluster: $0, host: own) } ?? own
    }
}

extension SingleNode: CommandTarget {
    package var nodeOptions: [ClusterOptions] { [self.options] }
    package var apiEndpoint: ControlPlaneEndpoint? { self.options.endpoint ?? self.options.ownEndpoint }

    package func checkFitsWhatIsThere(changed settings: Set<SettingDescriptor>) {}
    package func checkHasLog(for query: LogQuery) {}
    package func backUp(_ backup: ManualBackup) async throws { try await backup.run(self.options) }
}

extension LocalCluster: CommandTarget {
    package var nodeOptions: [ClusterOptions] { self.nodes.map(\.options) }

    /// The published port of the API.
    package var apiEndpoint: ControlPlaneEndpoint? {
        let ports = PublicationRecord.read(ClusterLayout(self.options))?.open ?? []
        guard let api = ports.first(where: { $0.nodePort == self.options.apiServer.port }) else { return nil }
        let named = api.address.flatMap { IPAddress($0) }
        let isAny = named.map { $0.specialRange == .unspecified } ?? true
        let host = isAny ? NodeAddress.detect(named?.family ?? self.options.podRange.family) : named
        return host.map { ControlPlaneEndpoint(host: $0.description, port: api.port) }
    }

    package func checkHasLog(for query: LogQuery) throws {
        guard let node = self.nodes.first, !LocalClusterReconciler.components.contains(query.component ?? "") else {
            return
        }
        throw BootstrapError(
            .badOption,
            "each node of this cluster has its own log: name one, as in --data-dir \(node.options.dataDirectory)"
        )
    }

    /// Runs the command in the network of a control plane, where its store listens, but with the host's files.
    package func backUp(_ backup: ManualBackup) async throws {
        let node = try self.servingControlPlane()
        let command = ["backup", "save", "--all-nodes", "--data-dir", node.options.dataDirectory]
        let flags = (backup.volumes ? ["--volumes"] : []) + (backup.keyFile.map { ["--key-file=\($0)"] } ?? [])
        try await node.martlet(command + flags + ["--", backup.path], onlyNetwork: true).forEach(Console().emit)
    }
}
