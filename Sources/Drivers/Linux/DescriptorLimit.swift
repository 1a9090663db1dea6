internal import Glibc

/// The limit on the open file descriptors of this process (`RLIMIT_NOFILE`).
package enum DescriptorLimit {
    /// The kernel's default for `fs.nr_open`. Some systems allow a billion, which nothing here can use.
    private static let raisedMax: rlim_t = 1 << 20
    private static let resource = __rlimit_resource_t(RLIMIT_NOFILE.rawValue)

    /// The soft limit, which is the one that the kernel enforces.
    package static var current: Int { Int(clamping: Self.limits.rlim_cur) }

    /// Raises the soft limit to the hard limit, as every Go program does. Shells keep it at 1,024 only for the sake of
    /// programs that use select(2), which is why `Child` starts programs with the original limit.
    package static func raise() {
        var limits = Self.limits
        limits.rlim_cur = max(limits.rlim_cur, min(limits.rlim_max, Self.raisedMax))
        // Any process may raise its soft limit up to the hard one.
        _ = setrlimit(Self.resource, &limits)
    }

    private static var limits: rlimit {
        var limits = rlimit()
        _ = getrlimit(Self.resource, &limits)
        return limits
    }
}
