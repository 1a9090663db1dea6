internal import Core
internal import Linux
package import Logging

/// Stops the pods of a runtime that no longer runs: `martlet stop --all`. Their records stay, so that the next kubelet
/// finds them as after a reboot.
package enum RuntimeShutdown {
    /// Returns the `terminationGracePeriodSeconds` that a kubelet has noted in a container's annotations, or 30.
    package static func graceSeconds(in annotations: [String: String]) -> Int64 {
        annotations["io.kubernetes.pod.terminationGracePeriod"].flatMap { Int64($0) } ?? 30
    }

    /// Gives each container its stop signal and its grace period. `kube-system` is last: the others may need it.
    package static func run(_ configuration: RuntimeConfiguration, logger: Logger) async throws {
        guard Files.exists(RuntimePaths(configuration).sandboxRecords) else { return }
        let engine = try RuntimeEngine(configuration, logger: logger)
        await engine.recovery.recover()
        let pods = engine.records.sandboxes.all
        for isSystem in [false, true] {
            try await withThrowingDiscardingTaskGroup { group in
                for pod in pods where (pod.config.metadata.namespace == "kube-system") == isSystem {
                    group.addTask { try await Self.stop(pod.id, in: engine) }
                }
            }
        }
        do {
            try engine.records.catchUp()
        } catch {
            logger.warning("failed to save container exit codes", metadata: [LogKey.error: "\(error)"])
        }
    }

    private static func stop(_ sandbox: String, in engine: RuntimeEngine) async throws {
        try await withThrowingDiscardingTaskGroup { group in
            for container in engine.records.containers(ofSandbox: sandbox) {
                // A container that never started is removed, so that it does not count as failed.
                guard container.state != .created else {
                    group.addTask { try await engine.containers.removeContainer(container.id) }
                    continue
                }
                let grace = Self.graceSeconds(in: container.config.annotations)
                group.addTask { try await engine.containers.stopContainer(container.id, graceSeconds: grace) }
            }
        }
        try await engine.sandboxes.stopSandbox(sandbox)
    }
}
