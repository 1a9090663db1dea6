internal import Blocking
internal import KubernetesAPI
internal import KubernetesClient
internal import Runtime
package import Settings

/// A registry for development at `localhost`, which puts pushed images straight into the node's store.
package struct LocalRegistryComponent: NodeComponent {
    package static let scope: SettingScope? = .cluster

    @Setting(
        "The port of a registry at localhost, to which every user of the machine can push images; 0 for none.",
        // The port in a backup may be that of another named cluster.
        traits: .survivesRestore,
        rule: .within(0...65_535)
    )
    package var port = 0

    package var logNames: [String] { ["local-registry"] }

    /// The host and port in the names of its images; nil if it is off.
    package var name: String? { self.port == 0 ? nil : LocalRegistry.name(port: self.port) }

    /// Its port on the host of local nodes or of a `PrivateNetwork`. It must be the same, since images are named by it.
    var publishedPorts: [PublishedPort] {
        self.port == 0 ? [] : [PublishedPort(address: PublishedPort.loopback, port: self.port, nodePort: self.port)]
    }

    package func validate(_ problems: inout SettingProblems, in options: ClusterOptions) {
        guard self.port != 0, options.externalRuntime != nil else { return }
        problems.add(self.$port, "needs the built-in runtime, and not \(options.runtime.$endpoint)")
    }

    package func ports(_ options: ClusterOptions) -> [PortClaim] {
        self.port == 0 ? [] : [PortClaim(self.$port, at: PublishedPort.loopback)]
    }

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
        // A published port leads to the node's own address, and not to its loopback.
        let isPublished = PrivateNetwork.isInUse || node.options.hostDirectory != nil
        try await registry.run(at: isPublished ? node.options.anyAddress : PublishedPort.loopback)
    }
}
