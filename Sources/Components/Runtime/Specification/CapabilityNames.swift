internal import Linux

/// Linux capabilities by name.
enum CapabilityNames {
    /// All capability names, in the order of their numbers.
    static let all: [String] = [
        "CHOWN", "DAC_OVERRIDE", "DAC_READ_SEARCH", "FOWNER", "FSETID", "KILL", "SETGID", "SETUID", "SETPCAP",
        "LINUX_IMMUTABLE", "NET_BIND_SERVICE", "NET_BROADCAST", "NET_ADMIN", "NET_RAW", "IPC_LOCK", "IPC_OWNER",
        "SYS_MODULE", "SYS_RAWIO", "SYS_CHROOT", "SYS_PTRACE", "SYS_PACCT", "SYS_ADMIN", "SYS_BOOT", "SYS_NICE",
        "SYS_RESOURCE", "SYS_TIME", "SYS_TTY_CONFIG", "MKNOD", "LEASE", "AUDIT_WRITE", "AUDIT_CONTROL", "SETFCAP",
        "MAC_OVERRIDE", "MAC_ADMIN", "SYSLOG", "WAKE_ALARM", "BLOCK_SUSPEND", "AUDIT_READ", "PERFMON", "BPF",
        "CHECKPOINT_RESTORE",
    ]

    /// A container's default capabilities.
    static let usual: Set<String> = [
        "CHOWN", "DAC_OVERRIDE", "FSETID", "FOWNER", "MKNOD", "NET_RAW", "SETGID", "SETUID", "SETFCAP", "SETPCAP",
        "NET_BIND_SERVICE", "SYS_CHROOT", "KILL", "AUDIT_WRITE",
    ]

    /// Returns the capabilities that this process can grant: its bounding set, which a host may restrict even for root.
    static func held(status: ProcessStatus = .current) -> [String] {
        let mask = status.capabilities("CapBnd") ?? .max
        return self.all.enumerated().filter { mask >> $0.offset & 1 == 1 }.map(\.element)
    }

    /// Returns the capability sets for a container.
    ///
    /// - Parameter known: the available capabilities, which "ALL" stands for. Adding any other one is an error.
    static func sets(
        _ wanted: CRI.Capability,
        isPrivileged: Bool,
        known: [String]
    ) throws -> OCISpecification.Capabilities {
        var names = self.usual
        // As in containerd, a privileged container has all capabilities, whatever it adds or drops.
        let adding = isPrivileged ? ["ALL"] : wanted.addCapabilities.map(self.plain)
        let dropping = isPrivileged ? [] : wanted.dropCapabilities.map(self.plain)
        let ambient = wanted.addAmbientCapabilities.map(self.plain)
        for name in adding + dropping + ambient where name != "ALL" && !self.all.contains(name) {
            throw RuntimeError(.invalidArgument, "unknown capability \(name)")
        }
        for name in adding + ambient where name != "ALL" && !known.contains(name) {
            throw RuntimeError(.failedPrecondition, "capability \(name) is not available on this host")
        }
        // "ALL" first, so that single names refine it.
        if adding.contains("ALL") { names = Set(known) }
        if dropping.contains("ALL") { names = [] }
        names.formUnion(adding.filter { $0 != "ALL" })
        names.subtract(dropping.filter { $0 != "ALL" })
        names.formUnion(ambient)
        let ordered = known.filter(names.contains).map { "CAP_" + $0 }
        let ambientNames = known.filter(ambient.contains).map { "CAP_" + $0 }
        return OCISpecification.Capabilities(
            bounding: ordered,
            effective: ordered,
            permitted: ordered,
            inheritable: ambientNames.isEmpty ? nil : ambientNames,
            ambient: ambientNames.isEmpty ? nil : ambientNames
        )
    }

    private static func plain(_ name: String) -> String {
        let upper = name.uppercased()
        return upper.hasPrefix("CAP_") ? String(upper.dropFirst(4)) : upper
    }
}
