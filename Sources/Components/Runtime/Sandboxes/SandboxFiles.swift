internal import Linux

/// The paths that a pod's containers get from its sandbox; nil: they use the host's, or none.
struct SandboxFiles: Sendable {
    /// Files that hold namespaces.
    var network: String?
    var ipc: String?
    var uts: String?
    var processes: String?
    var users: String?
    /// The pod's host name, for the environment.
    var hostname: String
    /// Files and directories to mount.
    var hostsFile: String?
    var hostnameFile: String?
    var resolverFile: String?
    var sharedMemory: String?
}

extension RuntimePaths {
    /// The namespaces and files that a sandbox's containers share.
    func files(of record: SandboxRecord) -> SandboxFiles {
        let options = record.namespaces
        let directory = self.sandbox(record.id)
        let hasNetwork = options.network != .node
        let config = record.config
        return SandboxFiles(
            network: hasNetwork ? self.networkNamespace(record.id) : nil,
            ipc: options.ipc != .node ? directory + "/ipc" : nil,
            uts: hasNetwork ? directory + "/uts" : nil,
            processes: options.pid == .pod ? directory + "/pid" : nil,
            users: record.identities == nil ? nil : directory + "/user",
            hostname: self.hostname(of: record, config),
            // Containers may write to these files, so even a pod on the host's network gets its own copies.
            hostsFile: directory + "/hosts",
            hostnameFile: directory + "/hostname",
            resolverFile: directory + "/resolv.conf",
            sharedMemory: options.ipc != .node ? directory + "/shm" : "/dev/shm"
        )
    }

    private func hostname(of record: SandboxRecord, _ config: CRI.PodSandboxConfig) -> String {
        if !config.hostname.isEmpty { return config.hostname }
        guard record.namespaces.network == .node else { return String(record.id.prefix(12)) }
        return Files.line("/proc/sys/kernel/hostname") ?? ""
    }
}
