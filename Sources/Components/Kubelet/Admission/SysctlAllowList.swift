internal import KubernetesAPI
internal import Linux

/// The sysctls that pods may set: the safe ones, which have no effect outside the pod, and those that the node's owner
/// also allows. Pure.
struct SysctlAllowList: Sendable {
    /// The Linux namespace that a sysctl belongs to, as named in messages.
    private enum Namespace: String {
        case communication = "IPC"
        case network = "Net"

        /// Returns nil for a sysctl that is not namespaced.
        init?(of name: String) {
            if name == "kernel.sem" || ["kernel.shm", "kernel.msg", "fs.mqueue."].contains(where: name.hasPrefix) {
                self = .communication
            } else if name.hasPrefix("net.") {
                self = .network
            } else {
                return nil
            }
        }
    }

    fileprivate static let safe = [
        "kernel.shm_rmid_forced", "net.ipv4.ip_local_port_range", "net.ipv4.tcp_syncookies",
        "net.ipv4.ping_group_range", "net.ipv4.ip_unprivileged_port_start", "net.ipv4.ip_local_reserved_ports",
        "net.ipv4.tcp_keepalive_time", "net.ipv4.tcp_fin_timeout", "net.ipv4.tcp_keepalive_intvl",
        "net.ipv4.tcp_keepalive_probes", "net.ipv4.tcp_rmem", "net.ipv4.tcp_wmem",
        "net.ipv4.tcp_slow_start_after_idle", "net.ipv4.tcp_notsent_lowat",
    ]

    private var names = Set(Self.safe)
    private var prefixes: [String] = []

    /// Allows only the safe sysctls, as every node does.
    init() {}

    /// - Parameter unsafe: the sysctls to allow in addition to the safe ones, such as `kernel.msgmax` and `net.core.*`.
    /// - Throws: if one of them is malformed, or not known to be namespaced.
    init(unsafe: [String]) throws(OperationError) {
        for pattern in unsafe.map(NamespacePin.Parameter.dotted) {
            let isPrefix = pattern.hasSuffix("*")
            let name = isPrefix ? String(pattern.dropLast()) : pattern
            guard !name.contains(where: { ",=* ".contains($0) }) else {
                let remedy = name.contains(",") ? "make two items of it" : "write it like kernel.msgmax or net.core.*"
                throw OperationError("\"\(pattern)\" is not one name or prefix: \(remedy)")
            }
            guard Namespace(of: name) != nil else {
                throw OperationError("the sysctls \"\(name)\" are not known to be namespaced")
            }
            if isPrefix { self.prefixes.append(name) } else { self.names.insert(name) }
        }
    }

    /// The reason to reject a pod; nil when it is admitted.
    func rejection(of pod: CoreV1.Pod) -> PodEnd? {
        for sysctl in pod.spec.securityContext?.sysctls ?? [] {
            guard let problem = self.problem(with: NamespacePin.Parameter.dotted(sysctl.name), in: pod.spec) else {
                continue
            }
            return .rejection("SysctlForbidden", "forbidden sysctl: \(problem)")
        }
        return nil
    }

    private func problem(with name: String, in spec: CoreV1.PodSpec) -> String? {
        guard self.names.contains(name) || self.prefixes.contains(where: name.hasPrefix),
            let namespace = Namespace(of: name)
        else { return "\"\(name)\" not allowlisted" }
        // A sysctl in a namespace that the pod shares with the host would affect the whole node.
        let isShared = namespace == .network ? spec.hostNetwork : spec.hostIPC
        return isShared ? "\"\(name)\" not allowed with host \(namespace.rawValue) enabled" : nil
    }
}

extension Kubelet.Configuration {
    /// True if a pod may set a sysctl without `allowedUnsafeSysctls`.
    package static func isSafe(sysctl name: String) -> Bool {
        SysctlAllowList.safe.contains(NamespacePin.Parameter.dotted(name))
    }

    /// Returns the reason why these cannot be `allowedUnsafeSysctls`; nil if they can.
    package static func validate(unsafeSysctls patterns: [String]) -> String? {
        do {
            _ = try SysctlAllowList(unsafe: patterns)
            return nil
        } catch {
            return "\(error)"
        }
    }
}
