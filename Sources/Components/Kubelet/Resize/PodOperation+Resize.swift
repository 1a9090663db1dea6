internal import KubernetesAPI
internal import Wire

extension PodOperation {
    /// Applies the pod's allocated resources to the named running containers and to the pod's cgroup.
    func applyResources(_ names: [String]) async -> PodInput {
        let quality = CoreV1.PodQOSClass.of(self.pod.spec)
        var given: [String: CoreV1.ResourceRequirements] = [:]
        func update() async throws {
            for name in names {
                guard let container = self.snapshot.container(name),
                    let running = self.snapshot.observation.latest(name)
                else { continue }
                let resources = ContainerResources.make(
                    container,
                    quality: quality,
                    node: self.context.node,
                    enforcesCPULimits: self.context.configuration.enforcesCPULimits
                )
                try await self.cri.updateContainerResources(running.id, resources)
                given[name] = container.resources
            }
        }
        do {
            if let cgroups = self.tools.cgroups {
                try await cgroups.resize(self.pod, update)
            } else {
                try await update()
            }
            return .resourcesApplied(given, .success(()))
        } catch {
            return .resourcesApplied(given, .failure(OperationError("\(error)")))
        }
    }
}
