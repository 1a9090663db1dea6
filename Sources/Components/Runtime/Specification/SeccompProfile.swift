internal import Documents
internal import Linux

/// The system call filter of a container (OCI runtime specification, "Seccomp").
enum SeccompProfile {
    /// The filter that CRI asks for; nil for none. A privileged container has none.
    static func make(
        _ security: CRI.LinuxContainerSecurityContext,
        capabilities: [String]
    ) throws -> JSONValue? {
        if security.privileged { return nil }
        // If the `seccomp` field is not set, the deprecated profile path applies.
        guard security.hasSeccomp else { return try self.named(security.seccompProfilePath, capabilities) }
        switch security.seccomp.profileType {
        case .runtimeDefault: return self.usual(capabilities: capabilities)
        case .localhost: return try self.file(security.seccomp.localhostRef)
        default: return nil
        }
    }

    private static func named(_ name: String, _ capabilities: [String]) throws -> JSONValue? {
        switch name {
        case "", "unconfined": return nil
        case "runtime/default", "docker/default": return self.usual(capabilities: capabilities)
        default:
            guard name.hasPrefix("localhost/") else {
                throw RuntimeError(.invalidArgument, "unknown seccomp profile \(name)")
            }
            return try self.file(String(name.dropFirst(10)))
        }
    }

    private static func file(_ path: String) throws -> JSONValue {
        guard path.hasPrefix("/") else {
            throw RuntimeError(.invalidArgument, "seccomp profile \(path) is not an absolute path")
        }
        guard let value = try JSONFile.read(JSONValue.self, at: path) else {
            throw RuntimeError(.invalidArgument, "seccomp profile \(path) does not exist")
        }
        return value
    }

    /// Returns the default profile, which allows only calls known to be harmless and those of the given capabilities.
    static func usual(capabilities: [String]) -> JSONValue {
        let held = Set(capabilities.map { String($0.dropFirst(4)) })
        var allowed = SeccompSyscalls.always
        for entry in SeccompSyscalls.byCapability where held.contains(entry.capability) { allowed += entry.names }
        var rules = [self.rule(allowed, action: "SCMP_ACT_ALLOW")]
        // These are the personalities that real programs use to emulate an older kernel or another machine.
        for persona: Int64 in [0, 8, 0x2_0000, 0x2_0008, 0xffff_ffff] {
            rules.append(
                self.rule(
                    ["personality"],
                    action: "SCMP_ACT_ALLOW",
                    arguments: [self.argument(0, value: persona, comparison: "SCMP_CMP_EQ")]
                )
            )
        }
        // All families are allowed except AF_ALG (38), which exposes rarely reached drivers, and AF_VSOCK (40), which
        // leaves the machine past every network rule. The higher families are listed one by one: the filter compares 64
        // bits but the kernel uses 32, so a "greater than" rule could be passed for any family.
        rules.append(
            self.rule(
                ["socket"],
                action: "SCMP_ACT_ALLOW",
                arguments: [self.argument(0, value: 38, comparison: "SCMP_CMP_LT")]
            )
        )
        for family: Int64 in [39, 41, 42, 43, 44, 45] {
            rules.append(
                self.rule(
                    ["socket"],
                    action: "SCMP_ACT_ALLOW",
                    arguments: [self.argument(0, value: family, comparison: "SCMP_CMP_EQ")]
                )
            )
        }
        if !held.contains("SYS_ADMIN") {
            // Processes and threads, but no new namespaces: all CLONE_NEW flags must be clear.
            let flags = self.argument(0, value: 0x7e02_0000, comparison: "SCMP_CMP_MASKED_EQ")
            rules.append(self.rule(["clone"], action: "SCMP_ACT_ALLOW", arguments: [flags]))
            // A filter cannot see clone3's flags, which are in memory. ENOSYS makes libraries fall back to clone.
            rules.append(self.rule(["clone3"], action: "SCMP_ACT_ERRNO", arguments: [], errno: 38))
        }
        return .object([
            "defaultAction": .string("SCMP_ACT_ERRNO"),
            "defaultErrnoRet": .integer(1),
            "architectures": .array(self.architectures.map { .string($0) }),
            "syscalls": .array(rules),
        ])
    }

    private static var architectures: [String] {
        #if arch(arm64)
            ["SCMP_ARCH_AARCH64", "SCMP_ARCH_ARM"]
        #else
            ["SCMP_ARCH_X86_64", "SCMP_ARCH_X86", "SCMP_ARCH_X32"]
        #endif
    }

    private static func rule(
        _ names: [String],
        action: String,
        arguments: [JSONValue] = [],
        errno: Int64? = nil
    ) -> JSONValue {
        var rule: JSONObject = ["names": .array(names.map { .string($0) }), "action": .string(action)]
        if !arguments.isEmpty { rule["args"] = .array(arguments) }
        if let errno { rule["errnoRet"] = .integer(errno) }
        return .object(rule)
    }

    private static func argument(_ index: Int64, value: Int64, comparison: String) -> JSONValue {
        .object([
            "index": .integer(index), "value": .integer(value), "valueTwo": .integer(0), "op": .string(comparison),
        ])
    }
}
