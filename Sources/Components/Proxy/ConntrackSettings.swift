internal import Glibc
internal import Linux

/// The conntrack sysctls that kube-proxy sets by default. Services work without them, too.
enum ConntrackSettings {
    private static let prefix = "/proc/sys/net/netfilter/nf_conntrack_"

    /// The files below `/proc/sys` that may be written.
    static let paths = ["tcp_timeout_established", "tcp_timeout_close_wait", "buckets", "max"].map { Self.prefix + $0 }

    /// Returns the value that a setting should get; nil if it stays. A timeout that an administrator has chosen is
    /// kept, and the table is never made smaller.
    static func wanted(_ name: String, current: Int, cores: Int) -> Int? {
        let entries = max(32_768 * cores, 131_072)
        switch name {
        case "tcp_timeout_established": return current == 432_000 ? 86_400 : nil
        // If the entry of a half-closed connection expires, its last packets are not translated, and its port is reused
        // while the server still knows it.
        case "tcp_timeout_close_wait": return current == 60 ? 3600 : nil
        case "buckets": return current < entries / 4 ? entries / 4 : nil
        default: return current < entries ? entries : nil
        }
    }

    /// Writes the settings, which exist only once the kernel has loaded conntrack. Those that are read-only are left
    /// out, as the table's size is in every network namespace but the host's.
    static func apply() throws {
        let cores = sysconf(Int32(_SC_NPROCESSORS_ONLN))
        for path in Self.paths where access(path, W_OK) == 0 {
            guard let current = Files.line(path).flatMap({ Int($0) }),
                let value = Self.wanted(String(path.dropFirst(Self.prefix.count)), current: current, cores: cores)
            else { continue }
            try Files.write(Array(String(value).utf8), to: path)
        }
    }
}
