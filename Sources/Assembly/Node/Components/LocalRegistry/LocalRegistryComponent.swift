internal import Blocking
package import DesiredObjects
internal import KubernetesAPI
internal import KubernetesClient
package import NodeConfiguration
internal import NodeState
internal import Runtime
internal import Settings
internal import Supervision

extension LocalRegistrySection: NodeComponent {
    package var logNames: [String] { ["local-registry"] }

    /// Announces the registry to Tilt, Skaffold and the like (KEP-1755).
    package func desiredObjects(_ options: ClusterOptions) -> [DesiredObject] {
        guard let name = self.name else { return [] }
        let wanted = CoreV1.ConfigMap {
            $0.metadata.namespace = "kube-public"
            $0.metadata.name = "local-registry-hosting"
            $0.data = ["localRegistryHosting.v1": "host: \"\(name)\"\n"]
        }
        let announcement = DesiredObject(wanted) { existing in
            var corrected = existing
            corrected.data = wanted.data
            return corrected
        }
        return [announcement]
    }

    package func tasks(on node: NodeContext) -> [ComponentTask] {
        guard self.port != 0 else { return [] }
        return [("local-registry", { try await self.serve(on: node) })]
    }

    private func serve(on node: NodeContext) async throws {
        let logger = node.logger.of("local-registry")
        let store = try await BlockingWork.run { try ImageStore(directory: node.layout.images, logger: logger) }
        let podRanges = node.options.podRanges
        let registry = LocalRegistry(store, port: self.port, logger: logger) { client in
            IPAddress(client).map { address in !podRanges.contains { $0.contains(address) } } ?? false
        }
        let isPublished = NodePlacement(node.options).isBehindPublishedPorts
        try await registry.run(at: isPublished ? node.options.anyAddress : PublishedPort.loopback)
    }
}
