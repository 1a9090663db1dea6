internal import Linux

/// The default AppArmor profile. Containers may do anything that their privileges allow inside, but may not mount or
/// touch the parts of the host that show in `/proc` and `/sys`.
enum AppArmorDefault {
    static let name = "martlet-default"
    private static let parser = "apparmor_parser"

    /// True if AppArmor is enabled in the kernel and the profile parser is installed.
    static var isSupported: Bool {
        Files.line("/sys/module/apparmor/parameters/enabled") == "Y" && Files.exists("/sys/kernel/security/apparmor")
            && Program(self.parser) != nil
    }

    /// Loads the profile into the kernel, replacing any earlier version. Blocks.
    static func load() throws {
        let child = try Program.required(self.parser).child(["--replace", "--skip-cache"])
        let outcome = try child.run(input: Array(self.text.utf8), silenceMilliseconds: 30_000)
        guard outcome.status == 0 else {
            throw RuntimeError(.internal, "failed to load AppArmor profile \(self.name): exit status \(outcome.status)")
        }
    }

    /// The profile (apparmor.d(5)). Of `/proc` only the processes' own directories and the parameters of namespaces are
    /// left to write to; patterns can exclude a name only letter by letter.
    static let text = """
        #include <tunables/global>

        profile \(name) flags=(attach_disconnected,mediate_deleted) {
          #include <abstractions/base>

          capability,
          file,
          network,
          umount,
          deny mount,

          # The host ends containers; they signal and trace their own.
          signal (receive) peer=unconfined,
          signal (receive) peer=runc,
          signal (receive) peer=crun,
          signal (send, receive) peer=\(name),
          ptrace (trace, tracedby, read, readby) peer=\(name),

          # /proc but PID/ and sys/
          deny @{PROC}/* w,
          deny @{PROC}/{[^1-9],[^1-9][^0-9],[^1-9s][^0-9y][^0-9s],[^1-9][^0-9][^0-9][^0-9]*}/** w,
          # /proc/sys but kernel/shm*
          deny @{PROC}/sys/[^k]** w,
          deny @{PROC}/sys/kernel/{?,??,[^s][^h][^m]**} w,
          deny @{PROC}/{sysrq-trigger,kcore,kmem,mem} rwklx,

          # /sys but fs/cgroup/
          deny /sys/[^f]*/** wklx,
          deny /sys/f[^s]*/** wklx,
          deny /sys/fs/[^c]*/** wklx,
          deny /sys/fs/c[^g]*/** wklx,
          deny /sys/fs/cg[^r]*/** wklx,
          deny /sys/{firmware,kernel/security,devices/virtual/powercap}/** rwklx,
        }

        """
}

extension RuntimeReset {
    /// Takes the default AppArmor profile out of the kernel, unless that would set running containers free. Blocks.
    package static func unloadAppArmorProfile() throws {
        let name = AppArmorDefault.name
        let directory = "/sys/kernel/security/apparmor"
        func namesProfile(_ path: String) -> Bool {
            Files.line(path)?.split(separator: "\n").contains { $0.hasPrefix(name + " ") } ?? false
        }
        guard namesProfile(directory + "/profiles"),
            try !Files.names(in: "/proc").contains(where: { namesProfile("/proc/\($0)/attr/current") })
        else { return }
        try Descriptor(path: directory + "/.remove", .writeOnly).writeAll(Array(name.utf8))
    }
}
