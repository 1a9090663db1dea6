internal import Glibc
internal import Linux

/// The mounts of a container: what every one has, the pod's own files, and what CRI lists, in the order of mounting.
struct MountBuilder {
    let config: CRI.ContainerConfig
    let files: SandboxFiles
    let cgroups: CgroupLayout
    let isPrivileged: Bool
    /// True if the pod is in a user namespace, in which the flags of mounts from the host are locked.
    var isInUserNamespace = false

    private typealias Mount = OCISpecification.Mount

    func build() throws -> [OCISpecification.Mount] {
        let wanted = try self.config.mounts.map(self.mount)
        let taken = Set(wanted.map(\.destination))
        let own = (self.basics + (try self.podFiles())).filter { !taken.contains($0.destination) }
        // A mount hides what is below it, so the outer ones come first; equal depths keep their order.
        let sorted = (own + wanted).enumerated().sorted { left, right in
            let depths = (Self.depth(left.element.destination), Self.depth(right.element.destination))
            return depths.0 == depths.1 ? left.offset < right.offset : depths.0 < depths.1
        }
        return sorted.map(\.element)
    }

    private static func depth(_ path: String) -> Int { path.split(separator: "/").count }

    private var basics: [OCISpecification.Mount] {
        let writable = self.isPrivileged ? "rw" : "ro"
        var mounts = [
            Mount(destination: "/proc", type: "proc", source: "proc", options: ["nosuid", "noexec", "nodev"]),
            Mount(
                destination: "/dev",
                type: "tmpfs",
                source: "tmpfs",
                options: ["nosuid", "strictatime", "mode=755", "size=65536k"]
            ),
            Mount(
                destination: "/dev/pts",
                type: "devpts",
                source: "devpts",
                options: ["nosuid", "noexec", "newinstance", "ptmxmode=0666", "mode=0620", "gid=5"]
            ),
            Mount(
                destination: "/dev/mqueue",
                type: "mqueue",
                source: "mqueue",
                options: ["nosuid", "noexec", "nodev"]
            ),
            Mount(
                destination: "/sys",
                type: "sysfs",
                source: "sysfs",
                options: ["nosuid", "noexec", "nodev", writable]
            ),
        ]
        // A hybrid tree would be mounted controller by controller, most of which nobody in a container reads.
        if !self.cgroups.isEmpty {
            mounts.append(
                Mount(
                    destination: "/sys/fs/cgroup",
                    type: "cgroup",
                    source: "cgroup",
                    options: ["nosuid", "noexec", "nodev", "relatime", writable]
                )
            )
        }
        return mounts
    }

    private func podFiles() throws -> [OCISpecification.Mount] {
        var mounts: [Mount] = []
        func bind(_ source: String?, to destination: String, options: [String]) throws {
            guard let source else { return }
            let options = ["rbind"] + options + (try self.lockedOptions(of: source, options))
            mounts.append(Mount(destination: destination, type: "bind", source: source, options: options))
        }
        let writable = self.config.linux.securityContext.readonlyRootfs ? "ro" : "rw"
        try bind(self.files.hostsFile, to: "/etc/hosts", options: ["rprivate", writable])
        try bind(self.files.hostnameFile, to: "/etc/hostname", options: ["rprivate", writable])
        try bind(self.files.resolverFile, to: "/etc/resolv.conf", options: ["rprivate", writable])
        try bind(self.files.sharedMemory, to: "/dev/shm", options: ["rprivate", "rw"])
        return mounts
    }

    /// The source's restrictions, such as `noexec`. A writable mount has to name them to keep them with every OCI
    /// runtime, and a read-only one in a user namespace, where they are locked.
    private func lockedOptions(of source: String, _ options: [String]) throws -> [String] {
        let isNeeded = self.isInUserNamespace || options.contains("rw")
        return isNeeded && Files.exists(source) ? try MountFlags.lockedOptions(of: source) : []
    }

    /// One of CRI's mounts. A source that is not there becomes a directory, as with other runtimes.
    private func mount(_ mount: CRI.Mount) throws -> OCISpecification.Mount {
        guard mount.containerPath.hasPrefix("/") else {
            throw RuntimeError(.invalidArgument, "mount path \(mount.containerPath) is not absolute")
        }
        try Self.makeSource(mount)
        let propagation =
            switch mount.propagation {
            case .propagationBidirectional: "rshared"
            case .propagationHostToContainer: "rslave"
            default: "rprivate"
            }
        // Asked for `rw`, crun would make a mount writable that the node's administrator has made read-only.
        let isReadOnly = mount.readonly || access(mount.hostPath, W_OK) != 0 && errno == EROFS
        var options = ["rbind", propagation, isReadOnly ? "ro" : "rw"]
        if mount.recursiveReadOnly {
            guard mount.readonly, propagation == "rprivate" else {
                throw RuntimeError(.invalidArgument, "recursive read-only needs a read-only mount without propagation")
            }
            options.append("rro")
        }
        options += try self.lockedOptions(of: mount.hostPath, options)
        let normal = "/" + mount.containerPath.split(separator: "/").joined(separator: "/")
        return Mount(destination: normal, type: "bind", source: mount.hostPath, options: options)
    }

    /// Checks what is mounted from the host, and makes it if it is missing.
    static func makeSource(_ mount: CRI.Mount) throws {
        guard mount.hostPath.hasPrefix("/") else {
            throw RuntimeError(.invalidArgument, "host path \(mount.hostPath) is not absolute")
        }
        guard !Files.exists(mount.hostPath) else { return }
        guard Files.kind(of: mount.hostPath) != .link else {
            throw RuntimeError(.failedPrecondition, "host path \(mount.hostPath) is a dangling symlink")
        }
        try Files.makeDirectories(mount.hostPath)
    }
}
