internal import Linux

/// Makes a container's OCI configuration from what CRI, the image and the pod's sandbox say.
struct SpecificationBuilder {
    /// The host's features, detected once at startup.
    struct Host: Sendable {
        var cgroups: CgroupLayout
        /// The capabilities that containers can have.
        var capabilities: [String]
        /// The cgroup controllers that the host lacks, so that it cannot apply their limits.
        var missingControllers: [String] = []
        /// True if the node itself runs in a user namespace.
        var isInUserNamespace = false
        /// True if containers can have AppArmor profiles.
        var hasAppArmor = false
        /// The lowest out-of-memory score that may be given; nil for any.
        var oomScoreMin: Int?
        /// The number of files that a process of a container may open; nil to inherit the limit.
        var openFilesMax: UInt64?
    }

    let host: Host
    let containerID: String
    let config: CRI.ContainerConfig
    let sandbox: SandboxRecord
    let sandboxFiles: SandboxFiles
    let image: ImageConfiguration
    let user: ProcessUser
    let cgroup: String
    /// The path of the PID namespace to join in the modes `TARGET` and `POD`; nil creates a new one.
    let processNamespace: String?

    private var security: CRI.LinuxContainerSecurityContext { self.config.linux.securityContext }
    private var isPrivileged: Bool { self.security.privileged }

    /// Blocks, because it looks at the sources of mounts and at devices.
    /// - Parameter deviceEdits: the changes that the container's CDI devices ask for.
    func build(deviceEdits: [CDIEdits]) throws -> OCISpecification {
        let mounts = try MountBuilder(
            config: self.config,
            files: self.sandboxFiles,
            cgroups: self.host.cgroups,
            isPrivileged: self.isPrivileged,
            isInUserNamespace: self.sandbox.identities != nil || self.host.isInUserNamespace
        ).build()
        let capabilities = try CapabilityNames.sets(
            self.security.capabilities,
            isPrivileged: self.isPrivileged,
            known: self.host.capabilities
        )
        var linux = self.linux()
        linux.seccomp = try SeccompProfile.make(self.security, capabilities: capabilities.bounding)
        var specification = OCISpecification(
            process: try self.process(capabilities),
            root: .init(path: "rootfs", readonly: self.security.readonlyRootfs),
            hostname: nil,
            mounts: mounts,
            annotations: [
                "io.kubernetes.cri.container-type": "container",
                "io.kubernetes.cri.sandbox-id": self.sandbox.id,
                "io.kubernetes.cri.container-name": self.config.metadata.name,
            ],
            linux: linux
        )
        for edits in deviceEdits { try edits.apply(to: &specification) }
        if self.lacksHome(specification.process.env) { specification.process.env.append("HOME=/") }
        return specification
    }

    // MARK: process

    private func process(_ capabilities: OCISpecification.Capabilities) throws -> OCISpecification.Process {
        let process = self.image.config ?? ImageConfiguration.Process()
        let arguments = try self.arguments(process)
        let directory = self.config.workingDir.isEmpty ? process.directory ?? "" : self.config.workingDir
        return OCISpecification.Process(
            terminal: self.config.tty,
            user: .init(
                uid: self.user.user,
                gid: self.user.group,
                additionalGids: self.user.additionalGroups.isEmpty ? nil : self.user.additionalGroups
            ),
            args: arguments,
            env: self.environment(process),
            cwd: directory.isEmpty ? "/" : directory,
            capabilities: capabilities,
            rlimits: self.host.openFilesMax.map { [.init(type: "RLIMIT_NOFILE", hard: $0, soft: $0)] },
            noNewPrivileges: self.security.noNewPrivs,
            oomScoreAdj: max(Int(self.config.linux.resources.oomScoreAdj), self.host.oomScoreMin ?? -1000),
            apparmorProfile: try AppArmorProfile.make(self.security, isSupported: self.host.hasAppArmor)
        )
    }

    /// Returns the command line. `command` replaces the image's entrypoint and Cmd; `args` alone replace only its Cmd.
    private func arguments(_ process: ImageConfiguration.Process) throws -> [String] {
        let arguments: [String]
        if !self.config.command.isEmpty {
            arguments = self.config.command + self.config.args
        } else if !self.config.args.isEmpty {
            arguments = (process.entrypoint ?? []) + self.config.args
        } else {
            arguments = (process.entrypoint ?? []) + (process.command ?? [])
        }
        guard let first = arguments.first, !first.isEmpty else {
            throw RuntimeError(.invalidArgument, "no command specified")
        }
        return arguments
    }

    private func environment(_ process: ImageConfiguration.Process) -> [String] {
        var names: [String] = []
        var values = TextMap<String>()
        func set(_ name: String, _ value: String) {
            if values[name] == nil { names.append(name) }
            values[name] = value
        }
        set("PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin")
        if !self.sandboxFiles.hostname.isEmpty { set("HOSTNAME", self.sandboxFiles.hostname) }
        if self.config.tty { set("TERM", "xterm") }
        for entry in process.environment ?? [] {
            let parts = entry.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            if parts.count == 2 { set(String(parts[0]), String(parts[1])) }
        }
        for entry in self.config.envs { set(entry.key, String(decoding: entry.value, as: UTF8.self)) }
        return names.map { "\($0)=\(values[$0] ?? "")" }
    }

    /// The OCI runtime takes HOME from /etc/passwd, and puts it last. For a user who is not there, runc sets `/` and
    /// crun 1.8 nothing.
    private func lacksHome(_ environment: [String]) -> Bool {
        guard !self.user.hasAccount, !environment.contains(where: { $0.utf8.starts(with: "HOME=".utf8) }) else {
            return false
        }
        let targets = self.config.mounts.map { $0.containerPath.split(separator: "/").joined(separator: "/") }
        return !targets.contains("etc") && !targets.contains("etc/passwd")
    }

    // MARK: isolation

    private func linux() -> OCISpecification.Linux {
        var resources = OCISpecification.Resources(self.config.linux.resources).applicable(on: self.host)
        resources.devices =
            self.isPrivileged
            ? [.init(allow: true, access: "rwm")]
            : [.init(allow: false, access: "rwm"), Self.tunnelRule] + self.deviceRules
        if self.host.isInUserNamespace { resources.devices = [] }
        let propagations = Set(self.config.mounts.map(\.propagation))
        let identities = self.sandbox.identities
        return OCISpecification.Linux(
            namespaces: self.namespaces,
            uidMappings: identities?.users.map(\.specification),
            gidMappings: identities?.groups.map(\.specification),
            resources: resources,
            cgroupsPath: self.host.isInUserNamespace && self.host.cgroups.isEmpty ? "" : self.cgroup,
            devices: self.devices.map(\.node),
            maskedPaths: self.isPrivileged ? [] : self.security.maskedPaths,
            readonlyPaths: self.isPrivileged ? [] : self.security.readonlyPaths,
            // runc makes the root private by default, but mounts that propagate need a root that propagates too.
            rootfsPropagation: propagations.contains(.propagationBidirectional)
                ? "rshared" : propagations.contains(.propagationHostToContainer) ? "rslave" : nil
        )
    }

    private var namespaces: [OCISpecification.Namespace] {
        let options = self.security.namespaceOptions
        var result: [OCISpecification.Namespace] = [.init(type: "mount")]
        if options.pid != .node { result.append(.init(type: "pid", path: self.processNamespace)) }
        if let path = self.sandboxFiles.network { result.append(.init(type: "network", path: path)) }
        if let path = self.sandboxFiles.ipc { result.append(.init(type: "ipc", path: path)) }
        if let path = self.sandboxFiles.users { result.append(.init(type: "user", path: path)) }
        if let path = self.sandboxFiles.uts { result.append(.init(type: "uts", path: path)) }
        // A cgroup namespace only makes sense with cgroup v2, where the one tree holds all limits.
        if self.host.cgroups.isUnified, !self.isPrivileged { result.append(.init(type: "cgroup")) }
        return result
    }

    /// The right to use a `/dev/net/tun` that the container makes itself. runc grants it by default, and crun does not.
    /// Making a link with it still takes `NET_ADMIN`.
    private static let tunnelRule = OCISpecification.DeviceRule(
        allow: true,
        type: "c",
        major: 10,
        minor: 200,
        access: "rwm"
    )

    private struct DeviceEntry {
        var node: OCISpecification.Device
        var access: String
    }

    /// The devices that CRI lists, or all of the host's for a privileged container.
    private var devices: [DeviceEntry] {
        var entries: [DeviceEntry] = []
        if self.isPrivileged {
            entries = DeviceNode.all(below: "/dev").map { DeviceEntry(node: $0.specification, access: "rwm") }
        }
        for device in self.config.devices {
            for node in DeviceNode.find(device.hostPath) {
                let path = device.containerPath + node.path.dropFirst(device.hostPath.count)
                entries.removeAll { $0.node.path == path }
                let access = device.permissions.isEmpty ? "rwm" : device.permissions
                entries.append(DeviceEntry(node: node.specification(at: String(path)), access: access))
            }
        }
        return entries
    }

    private var deviceRules: [OCISpecification.DeviceRule] {
        self.devices.map { entry in
            .init(
                allow: true,
                type: entry.node.type,
                major: entry.node.major,
                minor: entry.node.minor,
                access: entry.access
            )
        }
    }
}

extension DeviceNode {
    var specification: OCISpecification.Device { self.specification(at: self.path) }

    func specification(at path: String) -> OCISpecification.Device {
        OCISpecification.Device(
            path: path,
            type: self.isBlock ? "b" : "c",
            major: Int64(self.major),
            minor: Int64(self.minor),
            fileMode: self.mode,
            uid: self.user,
            gid: self.group
        )
    }
}

extension IdentityMap.Range {
    var specification: OCISpecification.Identities {
        OCISpecification.Identities(containerID: self.inside, hostID: self.host, size: self.count)
    }
}
