internal import Linux

extension IdentityMap {
    /// Reads the ID mappings of a pod's user namespace; nil if the pod uses the host's.
    /// - Throws: if root is not mapped, or if the pod shares a namespace of the host, which it would not own.
    init?(_ options: CRI.NamespaceOption) throws {
        let wanted = options.usernsOptions
        guard options.hasUsernsOptions, wanted.mode != .node else { return nil }
        self.init(wanted.uids, wanted.gids)
        guard wanted.mode == .pod else {
            throw RuntimeError(.invalidArgument, "user namespace mode must be POD or NODE")
        }
        guard self.root != nil else {
            throw RuntimeError(.invalidArgument, "the user namespace must map UID 0 and GID 0")
        }
        guard ![options.network, options.ipc, options.pid].contains(.node) else {
            throw RuntimeError(
                .invalidArgument,
                "a pod with a user namespace needs network, IPC and PID namespaces of its own"
            )
        }
    }

    init(_ users: [CRI.IDMapping], _ groups: [CRI.IDMapping]) {
        func ranges(_ mappings: [CRI.IDMapping]) -> [Range] {
            mappings.map { Range(inside: $0.containerId, host: $0.hostId, count: $0.length) }
        }
        self.init(users: ranges(users), groups: ranges(groups))
    }
}
