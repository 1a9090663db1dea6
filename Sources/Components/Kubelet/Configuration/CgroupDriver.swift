/// The cgroup driver, on which the kubelet and the runtime must agree.
package enum CgroupDriver: String, Sendable, CaseIterable {
    /// Whoever needs a group makes its directories.
    case cgroupfs
    /// Groups are slices and scopes of systemd.
    case systemd
}
