internal import Linux

/// The release of the kernel that runs.
package enum KernelRelease {
    /// The kernel's major and minor version.
    package static let current: (Int, Int) = {
        let parts = (Files.line("/proc/sys/kernel/osrelease") ?? "").split(separator: ".").prefix(2).map {
            Int($0.prefix(while: \.isNumber)) ?? 0
        }
        return parts.count == 2 ? (parts[0], parts[1]) : (0, 0)
    }()
}
