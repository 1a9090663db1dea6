internal import ClusterPKI
internal import Core
internal import HighAvailability
internal import KubernetesAPI
internal import KubernetesClient
package import Logging
internal import Node
package import NodeConfiguration
internal import NodeState
internal import Reporting
internal import Supervision
internal import Transport

/// The removal of this machine from a cluster that goes on without it (`martlet leave`).
package struct NodeDeparture {
    private let removal: Removal
    private let logger: Logger

    /// Takes the choices of the command line. Nothing is changed before `run`.
    package init(removal: Removal, logger: Logger) {
        self.removal = removal
        self.logger = logger
    }

    /// Deletes the Node and its member of the store, and then resets the machine.
    /// - Throws: `BootstrapError` if this is the last control plane, or if the cluster does not let the node go.
    package func run(_ options: ClusterOptions) async throws {
        try await NodeOperation.run(.reset, in: options.dataDirectory) { try await self.depart(options, as: $0) }
    }

    private func depart(_ options: ClusterOptions, as operation: NodeOperation) async throws {
        let console = Console()
        let logger = self.logger
        let remedy = "run \(command: .reset) here and `kubectl delete node \(options.nodeName)` on a control plane"
        guard !options.isInKubeadmCluster else {
            throw BootstrapError(.notPermitted, "in kubeadm's clusters no node can delete itself: \(remedy)")
        }
        let others = options.isWorker ? [] : try await Self.otherControlPlanes(of: options, logger: logger)
        guard options.isWorker || !others.isEmpty else {
            throw BootstrapError(
                .badOption,
                "this control plane knows no other: \(command: .reset) deletes it for good"
            )
        }
        let plan = try ResetPlan(options)
        let heading = "This removes the Node \(options.nodeName) from its cluster, and for good:"
        let deletesVolumes = try self.removal.ask(about: plan, heading: heading, console: console)
        try await operation.begin("leave the cluster")
        if options.isWorker {
            try await Self.askingCluster(as: operation, orElse: "try again, or \(remedy)") {
                try await console.step("Node") { try await Self.askForDeletion(options, logger: logger) }
            }
        } else {
            try await self.removeControlPlane(options, through: others, as: operation)
        }
        try await ClusterTeardown(options: options, plan: plan, as: operation, console: console, logger: logger)
            .reset(deletingVolumes: deletesVolumes)
    }

    private func removeControlPlane(_ options: ClusterOptions, through others: [String], as operation: NodeOperation)
        async throws
    {
        let logger = self.logger
        let identity = try await Self.askingCluster(as: operation, orElse: "start all control planes, and try again") {
            let identity = try await ClusterIdentity.prepare(options, now: SystemWallClock().now(), logger: logger)
            guard options.externalStore == nil else { return identity }
            try await Console().step("store member") { try await StoreMembership(options, logger: logger).leave() }
            return identity
        }
        do {
            try await Self.deleteNode(options, as: identity, at: others, logger: logger)
        } catch {
            let text = "this control plane has stopped, but its Node is still there (\(error))"
            throw BootstrapError(.notReady, "\(text): start all other control planes, and try again")
        }
    }

    /// Takes the first step, whose failure changes nothing. It then withdraws the operation, since an unfinished reset
    /// would keep a control plane without a quorum from `martlet recover`.
    private static func askingCluster<Value>(
        as operation: NodeOperation,
        orElse remedy: String,
        _ step: () async throws -> Value
    ) async throws -> Value {
        do {
            return try await step()
        } catch {
            operation.withdraw()
            throw BootstrapError(.notReady, "the cluster did not let this node go (\(error)): \(remedy)")
        }
    }

    /// The addresses of the other control planes.
    private static func otherControlPlanes(of options: ClusterOptions, logger: Logger) async throws -> [String] {
        guard options.externalStore != nil else {
            let membership = try StoreMembership(options, logger: logger)
            let others = try membership.others(so: "the other control planes are not known")
            return others.compactMap { HTTPURL(origin: $0.url)?.host }
        }
        let servers = try await KubernetesClient.with(kubeconfig: options.kubeconfig, logger: logger) {
            try await $0.get(DiscoveryV1.EndpointSlice.self, namespace: "default", name: "kubernetes")
        }
        return servers.endpoints.flatMap(\.addresses).filter { $0 != options.advertisedAddress }
    }

    private static func deleteNode(
        _ options: ClusterOptions,
        as identity: ClusterIdentity,
        at hosts: [String],
        logger: Logger
    ) async throws {
        // The node is stopped first, because its kubelet would recreate the Node.
        try await ProcessLock.endHolder(path: ClusterLayout(options).pidFile)
        try await Console().step("Node") {
            var failure: (any Error)?
            for host in hosts {
                var configuration = identity.clientConfiguration(.reconciler)
                configuration.endpoint = .tcp(host: host, port: options.apiServer.port)
                do {
                    return try await KubernetesClient.with(configuration, logger: logger) {
                        try await $0.delete(CoreV1.Node.self, name: options.nodeName)
                    }
                } catch let error as StatusError where error.isNotFound {
                    return
                } catch {
                    failure = error
                }
            }
            if let failure { throw failure }
        }
    }

    private static func askForDeletion(_ options: ClusterOptions, logger: Logger) async throws {
        let configuration = try NodeQuestions(options: options, logger: logger).clientConfiguration()
        try await KubernetesClient.with(configuration, logger: logger) { client in
            do {
                guard try await client.get(CoreV1.Node.self, name: options.nodeName).mayLeave else {
                    throw BootstrapError(.notPermitted, "only an administrator can delete a Node that has taints")
                }
                try await client.mark(node: options.nodeName, annotations: [NodeRegistration.leavingAnnotation: "true"])
                while true {
                    _ = try await client.get(CoreV1.Node.self, name: options.nodeName)
                    try await SystemWallClock().sleep(for: .milliseconds(100))
                }
            } catch let error as StatusError where error.isNotFound {
                return
            }
        }
    }
}
