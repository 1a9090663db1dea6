internal import Kubelet
internal import Linux
internal import Logging
internal import NodeConfiguration
internal import NodeState
internal import Runtime
internal import Settings
internal import Supervision

extension KubeletSection: NodeComponent {
    package var logNames: [String] { ["kubelet"] }

    package func tasks(on node: NodeContext) -> [ComponentTask] { [("kubelet", node.runKubelet)] }
}

extension NodeContext {
    fileprivate func runKubelet() async throws {
        if self.options.externalRuntime != nil { try await self.keepNetworkConfiguration() }
        var configuration = try self.options.kubeletConfiguration()
        if self.options.sharesImages {
            let logger = self.logger.of("runtime")
            let server = ImageServer(try ImageStore(directory: self.layout.images, logger: logger), logger: logger)
            configuration.imageServer = { try await server.answer($0, from: $1, to: $2) }
        }
        configuration.shutdownSocket = self.layout.shutdownSocket
        // Workers reserve them too, so that it does not depend on its node whether a pod runs.
        configuration.reservedUserIDs = Set(ProcessRole.allCases.compactMap(\.userIDs).joined().map(Int64.init))
        configuration.stuckPodsObserver = { try self.layout.stuckPods.update($0.map(StuckPod.init)) }
        for component in self.options.components { component.configure(&configuration, on: self) }
        let logger = self.logger.of("kubelet")
        async let _ = logger.attempt { try await self.showKubeletProcess() }
        try await self.kubelet(&configuration, logger).run()
    }

    /// Keeps an idle process called `kubelet`. Longhorn and others look for one, and read its `--root-dir`.
    private func showKubeletProcess() async throws {
        let directory = self.options.kubeletDirectory
        try Files.makeDirectories(directory)
        try Files.replaceLink("\(directory)/kubelet", with: try self.options.runtimeConfiguration.findShim())
        try await Program(path: "\(directory)/kubelet").follow(["--root-dir=\(directory)"]) { _ in }
    }
}
