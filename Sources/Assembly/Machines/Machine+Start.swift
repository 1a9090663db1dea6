internal import Core
internal import Linux
internal import Reporting

extension Machine {
    /// Makes new namespaces (network, mounts, PIDs, hostname, IPC), in which the host's files stay at their paths.
    /// `unshare` holds them, so the caller may have threads. It must be root.
    /// - Parameter readyMark: a path in an existing directory, at which the first process says that it runs.
    /// - Returns: the holder's PID.
    /// - Throws: `BootstrapError` if the kernel refuses.
    package func start(hostname: String, readyMark: String) async throws -> Int32 {
        // The host's stub resolver listens on the host's loopback, which the machine cannot reach. A shell that waits
        // reaps orphans. Duplicate address detection would block IPv6 on the new link for two seconds. Only the
        // machine's own root may write the hostname to /proc.
        let script = """
            echo \(hostname) > /proc/sys/kernel/hostname || hostname \(hostname)
            mount --make-rshared / || exit
            [ ! -e /run/systemd/resolve/resolv.conf ] || mount --bind /run/systemd/resolve/resolv.conf /etc/resolv.conf
            dad=/proc/sys/net/ipv6/conf/default/accept_dad; [ ! -w $dad ] || echo 0 > $dad
            : > "$0"; while :; do sleep 1000000; done
            """
        try Files.remove(readyMark)
        let namespaces = ["--net", "--mount", "--pid", "--uts", "--ipc", "--fork", "--kill-child", "--mount-proc"]
        let pid = try Child(
            path: try Program.required("unshare").path,
            arguments: namespaces + [Program.shell, "-c", script, readyMark],
            environment: Program.searchEnvironment,
            directory: "/",
            newSession: true
        ).start()
        try self.adopt(holder: pid)
        while !Files.exists(readyMark) {
            guard try self.holder() != nil else {
                throw BootstrapError(.process, "unshare made no namespaces for \(hostname)")
            }
            try await SystemWallClock().sleep(for: .milliseconds(5))
        }
        return pid
    }
}
