internal import Glibc
internal import Linux

/// The conntrack sysctls that kube-proxy sets. Services work without them, too.
enum ConntrackSettings: String, CaseIterable {
    case establishedTimeout = "tcp_timeout_established"
    case closeWaitTimeout = "tcp_timeout_close_wait"
    case beLiberal = "tcp_be_liberal"
    case buckets
    case entries = "max"

    /// The files below `/proc/sys` that may be written.
    static let paths = Self.allCases.map(\.path)

    private var path: String { "/proc/sys/net/netfilter/nf_conntrack_\(self.rawValue)" }

    /// Returns the value that a setting should get; nil if it stays. A timeout that an administrator has chosen is
    /// kept, and the table is never made smaller.
    func wanted(current: Int, cores: Int) -> Int? {
        let entries = max(32_768 * cores, 131_072)
        switch self {
        case .establishedTimeout: return current == 432_000 ? 86_400 : nil
        // If the entry of a half-closed connection expires, its last packets are not translated, and its port is reused
        // while the server still knows it.
        case .closeWaitTimeout: return current == 60 ? 3600 : nil
        // A packet that conntrack takes to be outside the window is not translated, and its receiver resets the
        // connection. kube-proxy drops such packets unless this is set, which breaks asymmetric routes.
        case .beLiberal: return current == 0 ? 1 : nil
        case .buckets: return current < entries / 4 ? entries / 4 : nil
        case .entries: return current < entries ? entries : nil
        }
    }

    /// Writes the settings, which exist only once the kernel has loaded conntrack. Those that are read-only are left
    /// out, as the table's size is in every network namespace but the host's.
    static func apply() throws {
        let cores = sysconf(Int32(_SC_NPROCESSORS_ONLN))
        for setting in Self.allCases where access(setting.path, W_OK) == 0 {
            guard let current = Files.line(setting.path).flatMap({ Int($0) }),
                let value = setting.wanted(current: current, cores: cores)
            else { continue }
            try Files.write(Array(String(value).utf8), to: setting.path)
        }
    }
}
