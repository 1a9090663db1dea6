internal import Core
internal import Lifecycle
internal import Linux
package import Node
internal import NodeConfiguration
internal import NodeState
package import Reporting
internal import Supervision
internal import Upgrade

/// The upgrade of a cluster of local nodes: a `NodeUpgrade` of each node in turn, and then the host's process.
package struct LocalUpgrade {
    private let cluster: LocalCluster
    /// The path of the program to go to.
    package let program: String
    /// The nodes, in the order that the version skew policy allows.
    private let nodes: [LocalNode]

    /// Prepares the upgrade to a program, or to this one for nil. Throws unless all nodes run, and if objects use a
    /// feature that the program lacks.
    package init(_ cluster: LocalCluster, to program: String?) async throws {
        let nodes = cluster.nodes.filter(\.isSetUp)
        let links = try? HostLinks()
        if let node = nodes.first(where: { !$0.isServing(links) }) {
            throw BootstrapError(.notReady, "\(node.name) is not running: \(command: .up()) starts all nodes")
        }
        let path = program ?? Program.ownPath
        self.program = try Descriptor(path: path, .readOnly).path ?? path
        self.cluster = cluster
        let controlPlane = try cluster.servingControlPlane()
        let old = try await NodeUpgrade.version(of: controlPlane.runningProgram())
        let new = try await NodeUpgrade.version(of: self.program)
        // The workers go back first, and each sees only its own pods.
        if let downgrade = Downgrade(from: old.minor, to: new.minor, gates: controlPlane.options.featureGates) {
            try await LocalCluster.withClient(of: controlPlane) {
                try BootstrapError.refuseUpgrade(for: await downgrade.blockers(asking: $0))
            }
        }
        // No kubelet may be newer than an API server.
        self.nodes = new.minor < old.minor ? nodes.reversed() : nodes
    }

    /// Prints the plan of the first node, which has the versions of the others. Throws if it is refused.
    package func plan(console: Console) async throws {
        console.line("The nodes go in this order: \(self.nodes.map(\.name).joined(separator: ", ")).")
        guard let first = self.nodes.first else { return }
        try await first.martlet(self.arguments("plan", on: first)).forEach(console.emit)
    }

    /// Upgrades all nodes, and ends at the first that fails, which goes back to its program.
    /// - Parameter timeout: the value of `--timeout` for each node.
    package func apply(timeout: String, as operation: NodeOperation, console: Console) async throws {
        for (index, node) in self.nodes.enumerated() {
            try await operation.begin(node.name)
            do {
                _ = try await console.step(node.name) {
                    try await node.martlet(self.arguments("apply", on: node) + ["--timeout", timeout])
                }
            } catch {
                guard index > 0 else {
                    operation.withdraw()
                    throw error
                }
                let done = self.nodes[..<index].map(\.name).abridged
                throw BootstrapError(
                    .process,
                    "\(error)\nUpgraded so far: \(done). Run this command again. The guide on upgrades has the way back"
                )
            }
        }
        try await operation.begin("published ports")
        try await console.step("published ports") {
            try await ProcessLock.endHolder(path: ClusterLayout(self.cluster.options).pidFile)
            do {
                try await LocalClusterReconciler.start(for: self.cluster, program: self.program, console: console)
            } catch {
                console.warning("this program goes on publishing the ports, since the new one failed: \(error)")
                try await LocalClusterReconciler.start(for: self.cluster, console: console)
            }
        }
    }

    private func arguments(_ verb: String, on node: LocalNode) -> [String] {
        ["upgrade", verb, self.program, "--data-dir", node.options.dataDirectory]
    }
}
