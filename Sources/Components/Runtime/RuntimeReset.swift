internal import Linux
package import Logging

/// Removes every trace of a runtime: `martlet reset`.
package enum RuntimeReset {
    /// Removes all pods of a stopped runtime, and its mounts, namespaces, links, addresses, cgroups and files.
    /// `keepsFiles` leaves the files to the caller. It is not an error if there is nothing to remove.
    package static func run(_ configuration: RuntimeConfiguration, keepsFiles: Bool = false, logger: Logger)
        async throws
    {
        let paths = RuntimePaths(configuration)
        if Files.exists(paths.sandboxRecords) {
            let engine = try RuntimeEngine(configuration, logger: logger)
            // Removal waits for running containers to exit, so their exits must be watched.
            await engine.recovery.recover()
            for sandbox in engine.records.sandboxes.all {
                do {
                    try await engine.sandboxes.removeSandbox(sandbox.id)
                } catch {
                    // A broken pod is torn down step by step, ignoring errors.
                    for container in engine.records.containers(ofSandbox: sandbox.id) {
                        try? await engine.tasks.forget(container: container.id)
                    }
                    try? await engine.sandboxes.unmake(sandbox.id)
                    try? engine.records.sandboxes.remove(sandbox.id)
                }
            }
            for group in engine.context.host.cgroups.directories(configuration.cgroupParent) {
                try? engine.context.system.removeCgroup(group)
            }
        }
        if !keepsFiles { try await BlockingWork.run { try self.removeFiles(paths) } }
    }

    private static func removeFiles(_ paths: RuntimePaths) throws {
        let system = LinuxSystemCalls()
        for entry in try system.mountTable().entries(below: paths.state).reversed() { try system.unmount(entry.target) }
        for name in ["sandboxes", "containers", "netns", "s", "oci", "runtime.sock", "runtime.lock"] {
            try Files.removeTree("\(paths.state)/\(name)")
        }
        try Files.removeTree(paths.sandboxRecords)
        try Files.removeTree(paths.containerRecords)
        try Files.removeTree(paths.images)
    }
}
