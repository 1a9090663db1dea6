internal import Linux

/// The kernel parameters (sysctl) that a pod may set: those of its own namespaces. They are written as the host's root,
/// so any other would change the host.
enum PodParameters {
    private static let ofIPC: Set<String> = [
        "kernel.msgmax", "kernel.msgmnb", "kernel.msgmni", "kernel.sem", "kernel.shmall", "kernel.shmmax",
        "kernel.shmmni", "kernel.shm_rmid_forced",
    ]

    /// The defaults for a pod's own network namespace, where they affect nobody else: any user may bind any port, and
    /// ping.
    private static let ofNetwork = [
        "net.ipv4.ip_unprivileged_port_start": "0",
        "net.ipv4.ping_group_range": "0 \(Int32(clamping: UserNamespace.current?.lastGroup ?? .max))",
    ]

    /// The pod's sysctls, by name: the configured ones and the defaults they do not override. Throws on the first that
    /// is not namespaced to the pod.
    static func make(_ config: CRI.PodSandboxConfig) throws -> [NamespacePin.Parameter] {
        let options = config.linux.securityContext.namespaceOptions
        var values = options.network == .node ? [:] : self.ofNetwork
        if let groups = try IdentityMap(options)?.groups.first(where: { $0.inside == 0 }) {
            // The kernel takes only groups that the user namespace has.
            values["net.ipv4.ping_group_range"] = "0 \(groups.count - 1)"
        }
        for (name, value) in config.linux.sysctls.sorted(by: { $0.key < $1.key }) {
            let plain = NamespacePin.Parameter.dotted(name)
            if let problem = Self.problem(plain, options) {
                throw RuntimeError(.invalidArgument, "sysctl \(name) \(problem)")
            }
            values[plain] = value
        }
        return values.sorted { $0.key < $1.key }.map { .init(name: $0.key, value: $0.value) }
    }

    /// The reason why a sysctl is not allowed; nil if it is.
    private static func problem(_ name: String, _ options: CRI.NamespaceOption) -> String? {
        // Slashes stand for dots within a component, so two would become `..` in the file system.
        let parts = name.split(separator: ".", omittingEmptySubsequences: false)
        guard !parts.contains(where: { $0.allSatisfy { $0 == "/" } }) else { return "is not a valid name" }
        if Self.ofIPC.contains(name) || name.hasPrefix("fs.mqueue.") {
            return options.ipc == .node ? "is not allowed with hostIPC" : nil
        }
        if name.hasPrefix("net.") {
            return options.network == .node ? "is not allowed with hostNetwork" : nil
        }
        // A pod has its own UTS namespace whenever it has its own network namespace.
        if name == "kernel.domainname", options.network != .node { return nil }
        return "is not namespaced"
    }
}
