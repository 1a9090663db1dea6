internal import Kubelet
internal import KubernetesClient
package import NodeConfiguration
package import Reporting
internal import Runtime
internal import Supervision

extension RuntimeSection: NodeComponent {
    package var logNames: [String] { ["runtime", "images"] }

    package func tasks(on node: NodeContext) -> [ComponentTask] {
        node.options.externalRuntime == nil ? [("runtime", node.runRuntime)] : []
    }

    package func findings(_ options: ClusterOptions) -> [Finding] {
        guard options.externalRuntime == nil else { return [] }
        return options.runtimeConfiguration.missingNetworkPlugins().map { plugin in
            Finding(
                .podNetwork,
                "new pods get no network",
                cause: "the CNI configuration names the plugin \(plugin), whose program is missing",
                remedy: "install its add-on again, or take the plugin out of the files in \(options.networkDirectory)"
            )
        }
    }
}

extension NodeContext {
    fileprivate func runRuntime() async throws {
        try await self.keepNetworkConfiguration()
        var configuration = self.options.runtimeConfiguration
        configuration.prefersSystemdCgroups = try self.options.kubeletConfiguration().cgroupDriver == .systemd
        configuration.networkObserver = self.attachments.map(NetworkPolicyGate.init)
        let logger = self.logger.of("runtime")
        try await withThrowingTaskGroup(of: Void.self) { group in
            if self.options.sharesImages, let tls = self.nodeTLS {
                let sources = ImageSources(self.options, client: self.registration.client, logger: logger)
                configuration.imagePeers = sources.peers(tls: tls)
                group.addPart("image events") { await sources.recorder.run() }
            }
            defer { group.cancelAll() }
            try await RuntimeService(configuration, clock: self.clock, logger: logger).run()
        }
    }
}
