internal import Glibc

/// The host prerequisites for running a cluster.
enum HostRequirements {
    /// Throws where something is missing, saying what to do.
    static func check() throws(BootstrapError) {
        guard getuid() == 0 else {
            throw BootstrapError(.notPermitted, "a cluster needs root: try sudo")
        }
    }
}
