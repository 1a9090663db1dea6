internal import Core
internal import Glibc
internal import Linux
internal import NodeConfiguration
internal import Proxy
package import Reporting
internal import Runtime

/// The features that a node needs of the kernel, and the messages for those that are missing.
package enum KernelRequirements {
    static let unprivileged =
        "mounting is not permitted: a cluster in a container needs a privileged container, as --privileged makes it"
    /// The consequence of `isSELinuxEnforcing`.
    package static let unconfined = "SELinux is enforcing, but the built-in runtime does not confine containers with it"
    /// Unpacking images safely takes openat2(2).
    private static let releaseMin = (5, 6)

    /// True if the kernel enforces an SELinux policy.
    package static var isSELinuxEnforcing: Bool { Files.line("/sys/fs/selinux/enforce") == "1" }

    /// The cgroup controllers for containers' limits that this machine lacks.
    package static var missingControllers: [String] {
        guard let cgroups = try? CgroupLayout.current() else { return [] }
        return ["memory", "cpu", "pids"].filter { !cgroups.has(controller: $0) }
    }

    /// Returns the findings about missing cgroup controllers.
    package static func findings(lacking controllers: [String]) -> [Finding] {
        if UserNamespace.current != nil, !controllers.isEmpty {
            let what = "containers have no limits on \(controllers.joined(separator: ", "))"
            let remedy = "start the cluster from a login session of systemd 252 or later with cgroup v2, or as root"
            return [Finding(.cgroupMissing, what, cause: "no such cgroup is delegated to this user", remedy: remedy)]
        }
        let file = ["/boot/firmware/cmdline.txt", "/boot/cmdline.txt"].first(where: Files.exists)
        let place = file.map { "the end of the line in \($0)" } ?? "the kernel's command line"
        let words = (Files.line("/proc/cmdline") ?? "").split(separator: " ")
        return controllers.map { name in
            // Only the Raspberry Pi's kernel can undo what its firmware has disabled.
            let word = file == nil ? words.first { $0.hasPrefix("cgroup_disable=") && $0.contains(name) } : nil
            return Finding(
                .cgroupMissing,
                "the kernel's \(name) cgroup is off, so containers have no such limits",
                cause: "the kernel's command line disables it, as on a Raspberry Pi",
                remedy: (word.map { "remove \($0) from" } ?? "add cgroup_enable=\(name) to") + " \(place), and reboot"
            )
        }
    }

    /// Returns what a node does without, and says so at each start.
    static func warnings(_ options: ClusterOptions) -> [String] {
        let isUnconfined = Self.isSELinuxEnforcing && options.externalRuntime == nil
        return Self.findings(lacking: Self.missingControllers).map(\.message) + (isUnconfined ? [Self.unconfined] : [])
    }

    /// Returns the problem of a kernel that is older than a major and minor version; nil if it is not.
    package static func versionProblem(minimum: (Int, Int), for subject: String) -> String? {
        let (major, minor) = KernelRelease.current
        guard (major, minor) < minimum else { return nil }
        return "\(subject) needs Linux \(minimum.0).\(minimum.1), and this is \(major).\(minor): boot a newer kernel"
    }

    /// Returns a message for each missing feature that keeps a node from starting.
    static func problems() async throws -> [PreflightProblem] {
        if let problem = Self.versionProblem(minimum: Self.releaseMin, for: "a node") {
            return [PreflightProblem(problem)]
        }
        var problems = KernelSettings.fixed().map { PreflightProblem("\($0): run `mount -o remount,rw /proc/sys`") }
        if try !LinuxSystemCalls().mountTable().entries.contains(where: { ["cgroup", "cgroup2"].contains($0.type) }) {
            let what = "no cgroups are mounted at /sys/fs/cgroup: run `mount -t cgroup2 none /sys/fs/cgroup`"
            problems.append(PreflightProblem(what))
        }
        if !Self.hasOverlays { problems.append(Self.lack(of: "overlayfs", module: "overlay", for: "containers")) }
        do {
            _ = try await NftClient().tables()
        } catch let missing as MissingProgram {
            problems.append(PreflightProblem("\(missing.name) is not installed", installing: missing.name))
        } catch {
            problems.append(Self.lack(of: "nftables (\(error))", module: "nf_tables", for: "Services"))
        }
        for kind in ["bridge", "veth"] where await Self.lacksLinks(ofKind: kind) {
            problems.append(Self.lack(of: "\(kind) links", module: kind, for: "pods"))
        }
        return problems
    }

    private static func lack(of feature: String, module: String, for users: String) -> PreflightProblem {
        PreflightProblem(
            "the kernel has no \(feature), which \(users) need: run `modprobe \(module)`, or boot a kernel that has it"
        )
    }

    /// Asks for a link with a name that is never valid. The kernel first loads the module, or says that it has none.
    private static func lacksLinks(ofKind kind: String) async -> Bool {
        guard !Files.exists("/sys/module/\(kind)") else { return false }
        let errors = try? await Program("ip")?.outcome(["link", "add", "name", ".", "type", kind]).errors
        return String(decoding: errors ?? [], as: UTF8.self).contains("Unknown device type")
    }

    /// True if the kernel has overlayfs or can load it; a test mount then fails with EINVAL for lack of layers.
    private static var hasOverlays: Bool {
        if Files.line("/proc/filesystems")?.split(separator: "\n").contains("nodev\toverlay") == true { return true }
        do throws(SyscallError) {
            try LinuxSystemCalls().mount(Mount(source: "overlay", target: "/", type: "overlay"))
            return true
        } catch {
            return error.errno != ENODEV
        }
    }
}
