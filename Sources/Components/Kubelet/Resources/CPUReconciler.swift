internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Logging

/// Keeps the cpusets of running containers up to date. Containers in the shared pool move whenever exclusive CPUs are
/// assigned or released.
struct CPUReconciler: Sendable {
    let context: KubeletContext
    let pods: PodManager
    let cpus: CPUManager

    /// Reconciles until cancelled.
    func run() async {
        var applied: [String: CPUSet] = [:]
        while !Task.isCancelled {
            await self.reconcile(&applied)
            await self.cpus.changed.wait(
                orTickEvery: self.context.configuration.cpuManagerReconcilePeriod,
                on: self.context.clock
            )
        }
    }

    /// Updates every running container whose cpuset differs from the one last applied.
    /// - Parameter applied: the cpusets last applied, by container ID.
    func reconcile(_ applied: inout [String: CPUSet]) async {
        var current: [String: CPUSet] = [:]
        for pod in self.pods.pods {
            for status in pod.status.allContainerStatuses where status.state.running != nil {
                guard let id = status.containerID.split(separator: "/").last.map(String.init) else { continue }
                let wanted = self.cpus.cpus(for: status.name, of: pod.metadata.uid)
                guard !wanted.isEmpty else { continue }
                current[id] = applied[id]
                guard applied[id] != wanted else { continue }
                do throws(CRIError) {
                    let resources = CRI.LinuxContainerResources { $0.cpusetCpus = "\(wanted)" }
                    try await self.context.cri.updateContainerResources(id, resources)
                    current[id] = wanted
                } catch {
                    self.context.logger.warning(
                        "failed to update container cpuset",
                        metadata: [
                            LogKey.pod: "\(pod.metadata.namespace)/\(pod.metadata.name)", "container": "\(status.name)",
                            LogKey.error: "\(error)",
                        ]
                    )
                }
            }
        }
        applied = current
    }
}
