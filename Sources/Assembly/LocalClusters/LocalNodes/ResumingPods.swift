internal import Identity
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
internal import Logging
internal import NodeConfiguration
package import NodeState
package import Reporting
internal import Settings
internal import Supervision

/// The pods of a cluster whose machines have just been started.
///
/// Until a kubelet reports the new containers, the API still has the status from before the stop. `kubectl wait` would
/// take that for the present one, so a container counts only if it was created since its machine's boot.
package struct ResumingPods: Sendable {
    private static let pollInterval = Duration.milliseconds(50)
    /// The longest wait for ports. Those that another controller serves are never published.
    private static let portTimeout = Duration.seconds(10)
    /// The reasons for which a container waits only for a while. It may crash until the pod that it needs is back.
    private static let passingReasons = ["ContainerCreating", "PodInitializing", "CrashLoopBackOff"]

    private let kubeconfig: String
    private let host: ClusterLayout
    private let nodes: [ClusterLayout]

    /// - Parameter host: the files of the only node, or of the host of local nodes, as this process reaches them.
    package init(kubeconfig: String, host: ClusterLayout) throws {
        self.kubeconfig = kubeconfig
        self.host = host
        self.nodes = try host.withLocalNodes()
    }

    /// Returns when each pod is Ready again, unless it needs help for that, and when the ports that lead to the pods
    /// are published. A timeout is only a warning, since the cluster runs in any case.
    package func wait(atMost timeout: Duration, console: Console) async throws {
        let configuration = try ClientConfiguration(Kubeconfig.connection(at: self.kubeconfig), userAgent: "martlet")
        let client = try KubernetesClient(configuration, logger: Logger(label: "martlet"))
        var blocker: String?
        try await client.shutdown {
            try await becomesTrue(within: timeout, every: Self.pollInterval) {
                blocker = await self.blocker(client)
                return blocker == nil
            }
            let ports = (try? await self.servedPorts(client)) ?? []
            try await becomesTrue(within: min(timeout, Self.portTimeout), every: Self.pollInterval) {
                ports.isSubset(of: PublicationRecord.read(self.host)?.entries.map(\.mapping.nodePort) ?? [])
            }
        }
        if let blocker { console.warning("\(blocker)") }
        for finding in PublicationRecord.read(self.host)?.findings ?? [] { console.warning("\(finding.message)") }
    }

    /// Returns the ports of the Ingresses and load balancers that have an address.
    private func servedPorts(_ client: KubernetesClient) async throws -> Set<Int> {
        let services = try await client.list(CoreV1.Service.self).items.filter {
            !$0.status.loadBalancer.ingress.isEmpty
        }
        var ports = Set(services.flatMap(\.spec.ports).filter { $0.protocol == .tcp }.map { Int($0.port) })
        let ingresses = try await client.list(NetworkingV1.Ingress.self).items
        if ingresses.contains(where: { !$0.status.loadBalancer.ingress.isEmpty }) {
            ports.insert(self.host.lastSettings.ingress.httpPort)
        }
        return ports
    }

    private func blocker(_ client: KubernetesClient) async -> String? {
        do {
            let starting = try await client.list(CoreV1.Pod.self).items.filter(self.isStarting)
            guard !starting.isEmpty else { return nil }
            let names = starting.map { "\($0.metadata.namespace)/\($0.metadata.name)" }.abridged
            return "these pods are not Ready yet, and `mctl why -A` says why: \(names)"
        } catch {
            return "it is not known whether the pods are Ready: \(error)"
        }
    }

    private func isStarting(_ pod: CoreV1.Pod) -> Bool {
        guard !pod.spec.nodeName.isEmpty, !pod.status.hasTerminalPhase, pod.metadata.deletionTimestamp == nil else {
            return false
        }
        let containers = pod.status.containerStatuses
        let reasons = pod.status.allContainerStatuses.compactMap { $0.state.waiting?.reason }
        guard reasons.allSatisfy(Self.passingReasons.contains) else { return false }
        let unfinished = containers.filter { pod.spec.restartPolicy == .always || $0.state.terminated?.exitCode != 0 }
        return containers.isEmpty || !unfinished.allSatisfy { $0.ready && self.isOfThisBoot($0) }
    }

    private func isOfThisBoot(_ container: CoreV1.ContainerStatus) -> Bool {
        guard let id = container.containerID.parts("/").last else { return false }
        return self.nodes.contains { Files.exists("\($0.containerBundles)/\(id)") }
    }
}
