/// The cgroup driver, on which the kubelet and the runtime must agree.
package enum CgroupDriver: String, Sendable, CaseIterable {
    /// Cgroups are created directly as directories in the cgroup file system.
    case cgroupfs
    /// Groups are slices and scopes of systemd.
    case systemd
}
