internal import Linux

/// The way in which a node was started, which decides whether Martlet can stop it and start it again.
package enum NodeLaunch {
    /// `martlet.service` runs it.
    case service
    /// `martlet up --detach` has started it without a unit.
    case detached
    /// Something else waits for it, and would take the end of its process for the end of the node.
    case foreground

    /// Looks at one of a node's processes.
    package init(of pid: Int32, _ options: ClusterOptions) {
        let isInService = Files.line("/proc/\(pid)/cgroup")?.contains("/\(ServiceUnit.name)") == true
        // The service may have started local nodes, but does not run them.
        if isInService, NodePlacement(options).ownsMachine {
            self = .service
        } else {
            self = Self.arguments(of: pid).contains("--ready-descriptor") ? .detached : .foreground
        }
    }

    /// Returns the command line of a process; nothing if that has ended.
    package static func arguments(of pid: Int32) -> [String] {
        String(decoding: (try? Files.read("/proc/\(pid)/cmdline")) ?? [], as: UTF8.self).parts("\0")
    }
}
