internal import Glibc

/// The host prerequisites for running a cluster.
package enum HostRequirements {
    /// Throws an error that says what to do if this process lacks a prerequisite.
    package static func check() throws(BootstrapError) {
        guard getuid() == 0 else {
            throw BootstrapError(.notPermitted, "a cluster needs root: try sudo")
        }
    }
}
