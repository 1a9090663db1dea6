internal import Linux
package import Logging
internal import NodeConfiguration
internal import RPC
internal import Reporting
internal import Runtime
internal import Supervision
internal import Transport

extension ExternalRuntime {
    /// Stops all of its pods, as `kubeadm reset` does. A runtime that does not run is left alone, with a warning.
    /// - Parameter removes: true to kill and remove them; false to give each container its grace period.
    package func stopPods(removes: Bool, logger: Logger) async throws {
        guard self.problem == nil else {
            return logger.warning("the container runtime is not running", metadata: ["socket": "\(self.socket)"])
        }
        let http = try HTTPClient(endpoint: .unix(path: self.socket), logger: logger)
        let client = GRPCClient(http: http)
        var failure: (any Error)?
        do {
            let pods = try await withStepTimeout("its answer") {
                try await client.call(CRI.RuntimeService.listPodSandbox, CRI.ListPodSandboxRequest()).items
            }
            // The pods of kube-system are stopped last, because other pods may need them while they stop.
            for isSystem in [false, true] {
                let batch = pods.filter { ($0.metadata.namespace == "kube-system") == isSystem }.map(\.id)
                if !removes { try await Self.stopContainers(of: Set(batch), client) }
                for pod in batch {
                    let stop = CRI.StopPodSandboxRequest { $0.podSandboxId = pod }
                    _ = try await client.call(CRI.RuntimeService.stopPodSandbox, stop)
                    guard removes else { continue }
                    let remove = CRI.RemovePodSandboxRequest { $0.podSandboxId = pod }
                    _ = try await client.call(CRI.RuntimeService.removePodSandbox, remove)
                }
            }
        } catch {
            failure = error
        }
        await http.shutdown()
        if let failure {
            throw BootstrapError(.process, "the runtime at \(self.socket) did not stop its pods: \(failure)")
        }
    }

    private static func stopContainers(of pods: Set<String>, _ client: GRPCClient) async throws {
        let containers = try await client.call(CRI.RuntimeService.listContainers, CRI.ListContainersRequest())
            .containers
        try await withThrowingDiscardingTaskGroup { group in
            for container in containers where pods.contains(container.podSandboxId) {
                let request = CRI.StopContainerRequest {
                    $0.containerId = container.id
                    $0.timeout = RuntimeShutdown.graceSeconds(in: container.annotations)
                }
                group.addTask { _ = try await client.call(CRI.RuntimeService.stopContainer, request) }
            }
        }
    }
}

extension ClusterOptions {
    /// Stops the pods of a node that does not run, each with its grace period, in whichever runtime they are.
    package func stopPods(logger: Logger) async throws {
        try await self.externalRuntime?.stopPods(removes: false, logger: logger)
        // A reboot removes the state directory. The runtime makes it again, and it must not look foreign afterwards.
        let state = OwnedDirectory.state(self)
        if let marker = DirectoryMarker.read(in: self.dataDirectory), case .nothing = try state.content() {
            try state.claim(for: marker.record)
        }
        try await RuntimeShutdown.run(self.runtimeConfiguration, logger: logger)
    }
}
